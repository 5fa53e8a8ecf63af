package coffer.http.s3.access;

import static coffer.policy.ConditionKey.always;
import static coffer.policy.ConditionKey.maybe;
import static coffer.policy.ConditionKey.member;

import coffer.cache.Caches;
import coffer.http.s3.access.DeliveryAccess.Delivery;
import coffer.leniency.Leniency;
import coffer.leniency.Strictness;
import coffer.policy.ConditionType;
import coffer.policy.Principal;
import coffer.policy.ServiceTable;
import coffer.policy.Steps;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The permission of lifecycle rules to delete. On AWS and in strict mode, they act in a directory
 * bucket through a ReadWrite session, which its policy must allow to their service. Thread-safe.
 */
public final class LifecycleAccess {
  private static final Logger LOG = LoggerFactory.getLogger(LifecycleAccess.class);
  private static final String SERVICE = "lifecycle.s3.amazonaws.com";
  private static final int REPORTED_BYTES_MAX = 256 << 10;

  /** The keys of CreateSession that the service's request has. */
  private static final ServiceTable<Delivery> KEYS =
      ServiceTable.<Delivery>of("s3express")
          .key("s3express:SessionMode", ConditionType.STRING, always(of -> "ReadWrite"))
          .key("s3express:ResourceAccount", ConditionType.STRING, maybe(Delivery::resourceAccount))
          .key("s3express:BucketTag/", ConditionType.TEXT, member(Delivery::resourceTags))
          .build();

  private final Permissions permissions = new Permissions();
  private final Strictness strictness;
  private final InstantSource clock;

  /** The configurations whose refusal has been logged, by id and version of the bucket. */
  private final Set<String> reported =
      Collections.newSetFromMap(
          Caches.<String, Boolean>ofBytes(REPORTED_BYTES_MAX, (id, _) -> id.length())
              .build()
              .asMap());

  public LifecycleAccess(Strictness strictness, InstantSource clock) {
    this.strictness = strictness;
    this.clock = clock;
  }

  /** Whether the rules of a bucket may run. A refusal is logged, since no client gets to see it. */
  public boolean permits(Bucket bucket) {
    if (bucket.kind() != BucketKind.DIRECTORY
        || strictness.allows(Leniency.LIFECYCLE_WITHOUT_POLICY)
        || allowsSession(bucket)) {
      return true;
    }

    if (reported.add(bucket.id() + "/" + bucket.version())) {
      LOG.warn(
          "strict mode: the lifecycle rules of {} do not run, since its policy does not allow"
              + " s3express:CreateSession in mode ReadWrite to {}",
          bucket.name(),
          SERVICE);
    }
    return false;
  }

  private boolean allowsSession(Bucket bucket) {
    var now = clock.instant();
    var service =
        Principal.awsService(SERVICE, bucket.account(), bucket.arn(), bucket.account(), now);
    var request = new Delivery(service, now, bucket, bucket.tags(), Map.of());
    return permissions
        .refusal(
            KEYS.request("s3express:CreateSession", bucket.arn(), request),
            bucket.account(),
            bucket.policy(),
            AclOutcome.NO_ACLS,
            policy -> false,
            new Steps())
        .isEmpty();
  }
}
