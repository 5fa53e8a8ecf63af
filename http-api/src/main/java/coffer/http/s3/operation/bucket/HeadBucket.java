package coffer.http.s3.operation.bucket;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * <a href="https://docs.aws.amazon.com/AmazonS3/latest/API/API_HeadBucket.html">HeadBucket</a>.
 * Directory buckets accept sessions, too, although the API page mentions only long-term
 * credentials.
 */
public final class HeadBucket implements S3Operation {
  private static final String REGION = "x-amz-bucket-region";

  private final Access access;
  private final String region;

  /**
   * @param region also returned to callers without access, because SDKs use it to find the region
   */
  public HeadBucket(Access access, String region) {
    this.access = access;
    this.region = region;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access
        .authorize(call, "s3:ListBucket", Access.Need.READ)
        .thenApply(
            bucket -> {
              var answer =
                  S3Response.empty(200)
                      .with(REGION, bucket.region())
                      .with("x-amz-bucket-arn", bucket.arn())
                      .with(
                          "x-amz-access-point-alias",
                          Boolean.toString(call.request().via().isPresent()));
              if (bucket.zone().isPresent()) {
                answer =
                    answer
                        .with(
                            "x-amz-bucket-location-type",
                            bucket.locationType().orElse("AvailabilityZone"))
                        .with("x-amz-bucket-location-name", bucket.zone().get());
              }
              return answer;
            })
        .exceptionallyCompose(
            failure -> CompletableFuture.failedFuture(withRegion(S3Errors.cause(failure))));
  }

  private Throwable withRegion(Throwable failure) {
    return failure instanceof S3Exception refused && refused.error() == S3Error.AccessDenied
        ? new S3Exception(
            S3Error.AccessDenied, String.valueOf(refused.getMessage()), Map.of(REGION, region))
        : failure;
  }
}
