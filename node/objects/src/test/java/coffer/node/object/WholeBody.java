package coffer.node.object;

import coffer.store.object.Body;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** A body that is in memory, and fails the test if it is run as a stream. */
record WholeBody(byte[] content) implements Body {
  @Override
  public OptionalLong length() {
    return OptionalLong.of(content.length);
  }

  @Override
  public Source<ByteString, NotUsed> bytes() {
    throw new AssertionError("run, though it is all there");
  }

  @Override
  public Optional<ByteString> whole() {
    return Optional.of(ByteString.fromArray(content));
  }

  @Override
  public CompletionStage<Digests> digests() {
    return CompletableFuture.completedFuture(
        new Digests(content.length, Optional.empty(), Optional.empty()));
  }
}
