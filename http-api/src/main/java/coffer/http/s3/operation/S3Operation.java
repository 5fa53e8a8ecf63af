package coffer.http.s3.operation;

import coffer.http.auth.S3Call;
import coffer.http.wire.S3Response;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** An operation of the S3 API. Stateless: its dependencies are passed to the constructor. */
public interface S3Operation {

  /**
   * Handles an authenticated call. Checks permissions first, then the request; the body is not read
   * before the caller is authorized. Fails with {@link coffer.http.error.S3Exception} or {@link
   * coffer.kms.key.KmsException}.
   */
  CompletionStage<S3Response> handle(S3Call call);

  /** Handles a call of a {@linkplain #isLongRunning long-running} operation. */
  default CompletionStage<S3Response> handle(S3Call call, EarlyHeaders early) {
    early.offer(Map.of());
    return handle(call);
  }

  /**
   * Whether the operation may take minutes, so that clients expect a response that begins before it
   * is complete.
   */
  default boolean isLongRunning() {
    return false;
  }
}
