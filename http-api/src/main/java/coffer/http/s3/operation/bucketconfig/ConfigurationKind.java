package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A type of bucket configuration: its parser, validation and response. {@link GetConfiguration},
 * {@link PutConfiguration} and {@link DeleteConfiguration} implement its operations.
 */
public interface ConfigurationKind {

  /**
   * Returns the response to GET. Fails with the type's own error if the bucket has no such
   * configuration.
   */
  S3Response get(Bucket bucket);

  /**
   * Parses and validates the body of a PUT. Fails with {@link coffer.http.error.S3Exception}.
   *
   * @param bucket the bucket at the time of the authorization
   */
  Change put(S3Call call, Bucket bucket, byte[] body);

  /** Maximum size of the body in bytes. */
  default int bodyBytesMax() {
    return 64 * 1024;
  }

  /**
   * The change made by a PUT.
   *
   * @param bucket computes the new bucket from the current one, again after a conflict; empty if
   *     nothing changes
   * @param answer the response, sent once the change is stored
   */
  record Change(Optional<Function<Bucket, CompletionStage<Bucket>>> bucket, S3Response answer) {

    public static Change none(S3Response answer) {
      return new Change(Optional.empty(), answer);
    }

    public static Change of(UnaryOperator<Bucket> bucket, S3Response answer) {
      return async(now -> CompletableFuture.completedFuture(bucket.apply(now)), answer);
    }

    public static Change async(
        Function<Bucket, CompletionStage<Bucket>> bucket, S3Response answer) {
      return new Change(Optional.of(bucket), answer);
    }
  }
}
