package coffer.http.s3.access;

import static coffer.policy.ConditionKey.always;
import static coffer.policy.ConditionKey.maybe;
import static coffer.policy.ConditionKey.member;

import coffer.http.wire.sse.EncryptionHeaders;
import coffer.policy.ConditionType;
import coffer.policy.Principal;
import coffer.policy.RequestContext;
import coffer.policy.ServiceTable;
import coffer.policy.Steps;
import coffer.store.acl.BucketAcl;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketAbac;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/**
 * The permission of Coffer to deliver logs and reports to a bucket. As on AWS, the policy of the
 * bucket must allow {@code s3:PutObject} to the service that AWS delivers them by; policies usually
 * restrict that to a source bucket or account. For access logs, the ACL of the bucket may grant it
 * to the log delivery group instead. Thread-safe.
 */
public final class DeliveryAccess {
  /** The service that delivers access logs. */
  public static final String LOGGING = "logging.s3.amazonaws.com";

  /** The service that delivers inventory reports. */
  public static final String S3 = "s3.amazonaws.com";

  /** The service that delivers the inventory reports of directory buckets. */
  public static final String S3_EXPRESS = "s3express.amazonaws.com";

  /** The keys of PutObject that a delivery has. */
  private static final ServiceTable<Delivery> KEYS =
      ServiceTable.<Delivery>of("s3")
          .key("s3:ResourceAccount", ConditionType.STRING, maybe(Delivery::resourceAccount))
          .key("s3:BucketTag/", ConditionType.TEXT, member(Delivery::resourceTags))
          .key("s3:x-amz-acl", ConditionType.STRING, always(of -> "bucket-owner-full-control"))
          .key("s3:ObjectCreationOperation", ConditionType.BOOL, always(of -> "true"))
          .key(
              "s3:" + EncryptionHeaders.ALGORITHM,
              ConditionType.STRING,
              maybe(of -> of.header(EncryptionHeaders.ALGORITHM)))
          .key(
              "s3:" + EncryptionHeaders.KEY_ID,
              ConditionType.ARN,
              maybe(of -> of.header(EncryptionHeaders.KEY_ID)))
          .build();

  private final Permissions permissions = new Permissions();
  private final InstantSource clock = InstantSource.system();

  /** The service in whose place Coffer writes to a bucket and uses its keys. */
  public Principal principal(
      Bucket target, String service, String sourceArn, String sourceAccount) {
    return Principal.awsService(
        service, target.account(), sourceArn, sourceAccount, clock.instant());
  }

  /**
   * Whether a bucket lets a service store an object.
   *
   * @param service from {@link #principal}
   * @param encryption the headers that choose the encryption, in lower case
   */
  public boolean permits(
      Bucket target, String key, Principal service, Map<String, String> encryption) {
    boolean byAcl =
        service.name().equals(LOGGING)
            && ObjectOwnership.hasAcls(target)
            && BucketAcl.of(target).permitsLogDelivery();
    return BucketTags.refusal(
            target,
            BucketAbac.tagsGrant(target),
            tags ->
                permissions.refusal(
                    KEYS.request(
                        "s3:PutObject",
                        target.arn() + "/" + key,
                        new Delivery(service, clock.instant(), target, tags, encryption)),
                    target.account(),
                    target.policy(),
                    new AclOutcome(true, false, byAcl),
                    policy -> false,
                    new Steps()))
        .isEmpty();
  }

  /** The request that a service makes: from within the cloud, so over TLS and from no address. */
  record Delivery(
      Principal principal,
      Instant now,
      Bucket target,
      Map<String, String> resourceTags,
      Map<String, String> headers)
      implements RequestContext {

    Optional<String> header(String name) {
      return Optional.ofNullable(headers.get(name));
    }

    @Override
    public String region() {
      return target.region();
    }

    @Override
    public boolean secure() {
      return true;
    }

    @Override
    public String sourceIp() {
      return "";
    }

    @Override
    public Optional<String> userAgent() {
      return Optional.empty();
    }

    @Override
    public Optional<String> resourceAccount() {
      return Optional.of(target.account());
    }

    @Override
    public Map<String, String> requestTags() {
      return Map.of();
    }
  }
}
