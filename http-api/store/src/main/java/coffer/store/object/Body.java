package coffer.store.object;

import coffer.store.checksum.Checksum;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The plaintext of an upload, decoded and verified while it streams in. Nothing may be committed
 * before both {@link #bytes} and {@link #digests} have completed successfully.
 */
public interface Body {

  /**
   * The plaintext length declared by the client; empty if it is unknown until the end of the
   * stream.
   */
  OptionalLong length();

  /**
   * The data, as a stream that can be materialized once. Fails with {@link
   * coffer.store.StoreException} for an invalid signature, checksum or length, at the latest at its
   * end. Pulling it makes the server send {@code 100 Continue}.
   */
  Source<ByteString, NotUsed> bytes();

  /**
   * The complete data, if it has already been received, in which case {@link #bytes} need not be
   * run. Performs the same checks.
   *
   * @return empty if {@link #bytes} must be run
   */
  default Optional<ByteString> whole() {
    return Optional.empty();
  }

  /** The speed of the client that sends the data. */
  default TransferPace pace() {
    return TransferPace.FAST;
  }

  /**
   * The length and digests of the data. Completes after {@link #bytes}, and fails if that fails.
   */
  CompletionStage<Digests> digests();

  /**
   * Checksums of the data by other algorithms than that of {@link #digests}, which a store keeps
   * for a part until its upload is completed. Call it after the data has been read.
   */
  default CompletionStage<List<Checksum>> otherChecksums() {
    return CompletableFuture.completedStage(List.of());
  }

  /**
   * @param length plaintext length in bytes
   * @param checksum the verified checksum with the client's algorithm; CRC64NVME of the full object
   *     if the client chose none
   * @param md5Hex present if requested (ETags of general purpose buckets under SSE-S3)
   */
  record Digests(long length, Optional<Checksum> checksum, Optional<String> md5Hex) {}
}
