package coffer.store.object;

import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** The decrypted data of an object, complete for small objects and otherwise streamed. */
public sealed interface Plaintext {

  /**
   * The data as a stream, which can be run once. Fails if the stored data is not authentic;
   * unverified data is never emitted.
   */
  Source<ByteString, NotUsed> bytes();

  /** Complete, verified data. */
  record Whole(ByteString content) implements Plaintext {
    @Override
    public Source<ByteString, NotUsed> bytes() {
      return Source.single(content);
    }
  }

  /** Data that is read and verified while it is streamed. */
  record Streamed(Source<ByteString, NotUsed> bytes) implements Plaintext {}
}
