package coffer.http.declared;

import coffer.http.s3.access.BucketPolicies;
import coffer.http.s3.configuration.LifecycleRequest;
import coffer.policy.PolicyDocument;
import coffer.policy.PolicySyntaxException;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import java.util.Arrays;

/** The settings of a declared bucket, in the order in which they are applied. */
public enum BucketSetting {
  ENCRYPTION("encryption", "encryption"),
  VERSIONING("versioning", "versioning"),
  LIFECYCLE("lifecycle", "lifecycle"),
  NOTIFICATIONS("notifications", "notification"),
  BLOCK("block-public-access", "publicAccessBlock"),

  /** The policy is last, since it may deny the other changes. */
  POLICY("policy", "policy");

  static final String LIFECYCLE_ROOT = "LifecycleConfiguration";
  static final String NOTIFICATIONS_ROOT = "NotificationConfiguration";

  private final String setting;
  private final String subresource;

  BucketSetting(String setting, String subresource) {
    this.setting = setting;
    this.subresource = subresource;
  }

  /** The name in the configuration file. */
  public String setting() {
    return setting;
  }

  String subresource() {
    return subresource;
  }

  static BucketSetting of(String setting) {
    return Arrays.stream(values())
        .filter(one -> one.setting.equals(setting))
        .findFirst()
        .orElseThrow();
  }

  /**
   * Makes those checks of the API that need no store, so that most mistakes are found before
   * anything is created.
   *
   * @throws Refusal without a place
   */
  public void check(String bucket, String account, String region, String text) {
    var kind = BucketNames.kindOf(bucket);
    boolean directory = kind == BucketKind.DIRECTORY;
    if (directory && (this == VERSIONING || this == NOTIFICATIONS || this == BLOCK)) {
      throw new Refusal("Directory buckets do not have this setting.");
    }
    if (this == LIFECYCLE && !text.isEmpty()) {
      Refusal.ofS3(
          () -> {
            LifecycleRequest.check(kind, CliJson.xml(LIFECYCLE_ROOT, text));
            return text;
          });
    }
    if (this == POLICY && !text.isEmpty()) {
      var arn =
          directory
              ? "arn:aws:s3express:" + region + ":" + account + ":bucket/" + bucket
              : "arn:aws:s3:::" + bucket;
      try {
        BucketPolicies.check(PolicyDocument.parse(text), arn, directory);
      } catch (PolicySyntaxException wrong) {
        throw new Refusal(String.valueOf(wrong.getMessage()));
      }
    }
  }
}
