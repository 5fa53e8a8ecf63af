package coffer.node.start;

import coffer.http.s3.operation.bucketconfig.ConfigurationReview;
import coffer.node.index.ObjectIndex;
import coffer.node.object.lifecycle.AccountBuckets;
import coffer.store.bucket.Bucket;
import coffer.worker.CrashCounts;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The report of configurations in force that an earlier version accepted and this one would refuse.
 * They are logged at each start with the reason, and not changed.
 */
final class LegacyConfigurations {
  private static final Logger LOG = LoggerFactory.getLogger(LegacyConfigurations.class);

  private LegacyConfigurations() {}

  /**
   * Logs one configuration.
   *
   * @param what for example {@code the policy of bucket photos}
   * @param refusal the message for a client that sets it now
   */
  static void report(String what, String refusal) {
    LOG.warn(
        "{} was accepted by an earlier version and stays in force, but would now be"
            + " refused; correct it: {}",
        what,
        refusal);
  }

  /** Checks all buckets of the accounts. Blocks. */
  static void buckets(ObjectIndex index, Set<String> accounts, CrashCounts crashes) {
    try (var attempt = crashes.begin("configurations", "the review")) {
      new AccountBuckets(index, () -> accounts)
          .forEach(outline -> ConfigurationReview.concerns(outline), LegacyConfigurations::bucket);
      attempt.progressed();
    }
  }

  private static void bucket(Bucket bucket) {
    for (var finding : ConfigurationReview.of(bucket)) {
      report("the " + finding.part() + " of bucket " + bucket.name(), finding.refusal());
    }
  }
}
