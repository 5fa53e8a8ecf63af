package coffer.http;

import coffer.http.error.S3Error;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Buckets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The paths below {@code /minio/} that programs written for MinIO request. Its probes are answered,
 * and its other APIs are refused by name. A bucket may have the name {@code minio}, so only
 * requests that it would not serve are taken.
 */
@NullMarked
final class MinioPaths {
  private static final String BUCKET = "minio";
  private static final String ROOT = "/" + BUCKET + "/";
  private static final int LOOKUP_MS_MAX = 500;

  static final String LIVE = ROOT + "health/live";
  static final String READY = ROOT + "health/ready";
  static final String CLUSTER = ROOT + "health/cluster";
  static final String CLUSTER_READ = CLUSTER + "/read";
  private static final Set<String> PROBES = Set.of(LIVE, READY, CLUSTER, CLUSTER_READ);

  /** What replaces the calls of {@code mc admin}, by a word in their paths. The first counts. */
  private static final List<Map.Entry<String, String>> COMMANDS =
      List.of(
          Map.entry("idp", "the setting sign-on"),
          Map.entry("user|group|polic|account|access-key", "aws iam"),
          Map.entry("quota", "coffer quota"),
          Map.entry("trace", "coffer trace"),
          Map.entry("heal(?!th)", "coffer check"),
          Map.entry("pools|rebalance", "coffer decommission, coffer drive and coffer layout"),
          Map.entry("remote-target|replication", "coffer target and coffer replication"),
          Map.entry("config", "the configuration file"),
          Map.entry("service|update", "coffer ok-to-stop, and then your service manager"),
          Map.entry("kms", "aws kms"),
          Map.entry("healthinfo|obdinfo", "coffer doctor"),
          Map.entry("info", "coffer status"));

  private static final Set<S3Error> NOT_FOR_A_BUCKET =
      Set.of(S3Error.NoSuchBucket, S3Error.MethodNotAllowed, S3Error.NotImplemented);

  private MinioPaths() {}

  /** Whether a request is for a probe. A signed one is for an object. */
  static boolean isProbe(S3Request request) {
    return isBelowRoot(request)
        && PROBES.contains(request.rawPath())
        && (request.method().equals("GET") || request.method().equals("HEAD"))
        && !request.headers().has("authorization")
        && !request.query().has("X-Amz-Signature")
        && !request.query().has("Signature");
  }

  /**
   * Answers with the object only if a bucket of that name serves one, so that its owner cannot fail
   * the probes. They are also answered if the index is slow or has no quorum.
   */
  static CompletionStage<S3Response> probe(
      Buckets buckets,
      Supplier<CompletionStage<S3Response>> object,
      Supplier<CompletionStage<S3Response>> probe) {
    return buckets
        .find(BUCKET)
        .thenApply(Optional::isPresent)
        .exceptionally(_ -> false)
        .toCompletableFuture()
        .completeOnTimeout(false, LOOKUP_MS_MAX, TimeUnit.MILLISECONDS)
        .thenCompose(
            exists ->
                exists
                    ? object
                        .get()
                        .thenCompose(
                            read ->
                                read.status() >= 400
                                    ? probe.get()
                                    : CompletableFuture.completedStage(read))
                    : probe.get());
  }

  /** The error for a request that failed as one of S3, which names the API that it is for. */
  static S3Exception explain(S3Request request, Throwable failure) {
    var refused = S3Errors.forClient(failure);
    if (!isBelowRoot(request) || !NOT_FOR_A_BUCKET.contains(refused.error())) {
      return refused;
    }
    var path = request.rawPath().substring(ROOT.length());
    if (path.startsWith("admin/")) {
      return adminRefusal(request);
    }
    if (path.startsWith("kms/")) {
      return refusal("MinIO's KMS API. Use the API of AWS KMS at this endpoint.");
    }
    return path.startsWith("metrics/v3") || path.startsWith("v2/metrics/")
        ? refusal("MinIO's metrics. Every node has its own at /-/metrics.")
        : refused;
  }

  /** Whether MinIO's admin client asks. A bucket would store its changes, and report success. */
  static boolean isAdminCall(S3Request request) {
    return isBelowRoot(request)
        && request.rawPath().startsWith(ROOT + "admin/")
        && request.headers().first("user-agent").orElse("").contains("madmin-go/");
  }

  static S3Exception adminRefusal(S3Request request) {
    var instead =
        COMMANDS.stream()
            .filter(command -> Pattern.compile(command.getKey()).matcher(request.rawPath()).find())
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse("the commands that coffer --help lists");
    return refusal("MinIO's admin API (mc admin). Use " + instead + ".");
  }

  /** With a bucket as virtual host, the same path is a key. */
  private static boolean isBelowRoot(S3Request request) {
    return request.rawPath().startsWith(ROOT)
        && request.bucket().filter(BUCKET::equals).isPresent()
        && request.key().filter(key -> !key.startsWith("minio/")).isPresent();
  }

  private static S3Exception refusal(String api) {
    return new S3Exception(S3Error.NotImplemented, "Coffer does not have " + api);
  }
}
