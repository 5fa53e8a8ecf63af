package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The GET operation of a bucket configuration. */
public final class GetConfiguration implements S3Operation {
  private final Access access;
  private final String action;
  private final Function<Bucket, S3Response> answer;

  /**
   * @param action the required IAM action, without its service prefix
   */
  public GetConfiguration(Access access, String action, Function<Bucket, S3Response> answer) {
    this.access = access;
    this.action = action;
    this.answer = answer;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access.authorizeControl(call, action).thenApply(answer);
  }
}
