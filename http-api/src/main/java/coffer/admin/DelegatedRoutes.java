package coffer.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The operations that IAM and S3 carry out: those on accounts, targets, quotas, sessions and
 * replication, which also have signed routes there. Inputs and answers have the members of those,
 * beginning in lower case, and are checked there.
 */
public final class DelegatedRoutes {
  /** An operation that is the action of IAM with this name. */
  public record OfIam(AdminRoute<?, ObjectNode> route, String action) {}

  /**
   * An operation that is a request of S3.
   *
   * @param subresource empty for the list of directory buckets
   * @param root the root element of the answer; empty if it has none
   */
  public record OfS3(
      AdminRoute<?, ObjectNode> route, String method, String subresource, String root) {}

  record Page(@Nullable String maxItems, @Nullable String marker) {}

  record NewAccount(String accountName) {}

  record OneAccount(String accountId) {}

  record AccountQuota(String accountId, @Nullable String bytes, @Nullable String objects) {}

  record AccountLimit(
      String accountId,
      @Nullable String userName,
      @Nullable String requestsPerSecond,
      @Nullable String bytesPerSecond) {}

  record OneTarget(String kind, String name) {}

  record TargetSettings(
      String kind,
      String name,
      @Nullable String endpoint,
      @Nullable String allowHttp,
      @Nullable String authorities,
      @Nullable String accounts,
      @Nullable String secret,
      @Nullable String format,
      @Nullable String authentication,
      @Nullable String concurrency,
      @Nullable String timeoutSeconds,
      @Nullable String accessKeyId,
      @Nullable String region,
      @Nullable String bytesPerSecond,
      @Nullable String encryption,
      @Nullable String owners,
      @Nullable String maxBytes) {}

  record TargetTest(String kind, String name, @Nullable String bucket) {}

  record TargetDeletion(String kind, String name, boolean force) {}

  record KeySearch(String keyId, @Nullable String marker) {}

  record OneBucket(String bucket) {}

  record BucketQuota(String bucket, @Nullable Long bytes, @Nullable Long objects) {}

  record BucketSessions(String bucket, @Nullable String principal) {}

  record EndedSessions(@Nullable String bucket, @Nullable String principal) {}

  record BucketRule(String bucket, @Nullable String rule) {}

  record BucketPage(@Nullable String continuationToken) {}

  /**
   * Three reads have other names than in IAM, which keep them from the policy for monitoring: the
   * URL of a webhook may be a secret, and the search reads the names of all objects.
   */
  public static final List<OfIam> OF_IAM =
      List.of(
          iam(get("accounts", "ListAccounts", Page.class)),
          iam(get("accounts/show", "GetAccount", OneAccount.class)),
          iam(post("accounts/create", "CreateAccount", NewAccount.class)),
          iam(post("accounts/suspend", "SuspendAccount", OneAccount.class)),
          iam(post("accounts/resume", "ResumeAccount", OneAccount.class)),
          iam(post("accounts/delete", "DeleteAccount", OneAccount.class)),
          iam(post("accounts/new-key", "ReplaceAccountRootKey", OneAccount.class)),
          iam(post("accounts/quota", "UpdateAccountQuota", AccountQuota.class)),
          iam(post("accounts/limit", "UpdateAccountLimit", AccountLimit.class)),
          new OfIam(get("targets", "DescribeTargets", AdminRoute.None.class), "ListTargets"),
          new OfIam(get("targets/show", "DescribeTarget", OneTarget.class), "GetTarget"),
          iam(defining("targets/add", "CreateTarget")),
          iam(defining("targets/update", "UpdateTarget")),
          iam(post("targets/test", "TestTarget", TargetTest.class)),
          iam(post("targets/purge", "PurgeTarget", OneTarget.class)),
          iam(post("targets/remove", "DeleteTarget", TargetDeletion.class)),
          new OfIam(
              get("key-dependents", "FindKeyDependents", KeySearch.class), "ListKeyDependents"));

  /** They act as the root of the account that owns the bucket. */
  public static final List<OfS3> OF_S3 =
      List.of(
          new OfS3(
              get("quota", "GetBucketQuota", OneBucket.class),
              "GET",
              "quota",
              "QuotaConfiguration"),
          new OfS3(post("quota/set", "PutBucketQuota", BucketQuota.class), "PUT", "quota", ""),
          new OfS3(
              post("quota/remove", "DeleteBucketQuota", OneBucket.class), "DELETE", "quota", ""),
          new OfS3(
              get("sessions", "ListSessions", BucketSessions.class),
              "GET",
              "sessions",
              "ListSessionsResult"),
          new OfS3(
              post("sessions/end", "EndSessions", EndedSessions.class),
              "DELETE",
              "sessions",
              "EndSessionsResult"),
          new OfS3(
              get("replication", "GetBucketReplicationStatus", BucketRule.class),
              "GET",
              "replication-status",
              "ReplicationStatus"),
          new OfS3(
              post("replication/resync", "ResyncBucketReplication", BucketRule.class),
              "POST",
              "replication-resync",
              "ReplicationStatus"),
          new OfS3(
              get("directory-buckets", "ListDirectoryBuckets", BucketPage.class),
              "GET",
              "",
              "ListAllMyDirectoryBucketsResult"));

  private DelegatedRoutes() {}

  private static OfIam iam(AdminRoute<?, ObjectNode> route) {
    return new OfIam(route, route.name());
  }

  private static AdminRoute<?, ObjectNode> get(String path, String name, Class<?> input) {
    return AdminRoute.get(path, name, input, ObjectNode.class);
  }

  private static AdminRoute<?, ObjectNode> post(String path, String name, Class<?> input) {
    return AdminRoute.post(path, name, input, ObjectNode.class);
  }

  /** A file of authorities may by mistake have a private key, and a URL a token. */
  private static AdminRoute<?, ObjectNode> defining(String path, String name) {
    return post(path, name, TargetSettings.class).secret("secret", "authorities", "endpoint");
  }
}
