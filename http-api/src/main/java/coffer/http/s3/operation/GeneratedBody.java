package coffer.http.s3.operation;

import coffer.http.wire.checksum.BodyDigests;
import coffer.http.wire.checksum.DeclaredChecksums;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.object.Body;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** The body of an object that Coffer itself writes, such as an access log. */
public final class GeneratedBody implements Body {
  private final OptionalLong length;
  private final Source<ByteString, NotUsed> bytes;
  private final Optional<ByteString> whole;
  private final CompletableFuture<Digests> digests;

  private GeneratedBody(
      OptionalLong length,
      Source<ByteString, NotUsed> bytes,
      Optional<ByteString> whole,
      CompletableFuture<Digests> digests) {
    this.length = length;
    this.bytes = bytes;
    this.whole = whole;
    this.digests = digests;
  }

  /** Creates the body of a small object, with its MD5. */
  public static GeneratedBody of(byte[] content) {
    var length = OptionalLong.of(content.length);
    var computation = new BodyDigests(expected(length));
    computation.update(content);
    var whole = ByteString.fromArrayUnsafe(content);
    return new GeneratedBody(
        length,
        Source.single(whole),
        Optional.of(whole),
        CompletableFuture.completedFuture(DigestStage.digests(computation.finish())));
  }

  /** Creates a body of unknown length, with its MD5. */
  public static GeneratedBody of(Source<ByteString, NotUsed> content) {
    var result = new CompletableFuture<Digests>();
    var none = OptionalLong.empty();
    return new GeneratedBody(
        none,
        content.via(new DigestStage(new BodyDigests(expected(none)), none, result)),
        Optional.empty(),
        result);
  }

  private static BodyDigests.Expected expected(OptionalLong length) {
    return new BodyDigests.Expected(
        length, Optional.empty(), DeclaredChecksums.NONE, ChecksumAlgorithm.CRC64NVME, true);
  }

  @Override
  public OptionalLong length() {
    return length;
  }

  @Override
  public Source<ByteString, NotUsed> bytes() {
    return bytes;
  }

  @Override
  public Optional<ByteString> whole() {
    return whole;
  }

  @Override
  public CompletionStage<Digests> digests() {
    return digests;
  }
}
