package coffer.http.s3.routing;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import java.util.concurrent.CompletionStage;

/**
 * An operation that Coffer does not support: fails with NotImplemented.
 *
 * @param feature S3's name for the feature
 */
record Unsupported(String feature) implements S3Operation {

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    throw refusal();
  }

  S3Exception refusal() {
    return new S3Exception(
        S3Error.NotImplemented, "This bucket does not support " + described(feature));
  }

  /** The feature and what to use instead, if no bucket has it. */
  static String described(String feature) {
    var instead = Features.instead(feature);
    return instead.isEmpty() ? feature : feature + ". " + instead;
  }
}
