package coffer.node.upgrade;

import coffer.node.replication.Replicator;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketWalk;
import coffer.store.event.EventDocuments;
import coffer.store.event.Site;
import coffer.store.event.Targets;
import coffer.store.replication.ReplicationConfiguration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Records which account owns the destination of each replication rule, as release 0.3.0 did not.
 * Otherwise another account could claim the destination of a rule that has sent nothing since.
 *
 * @param accounts the ids of the accounts that exist
 */
public record DestinationBackfill(Replicator.Parts parts, Supplier<Set<String>> accounts) {
  /** If two accounts name the same destination, the owner of the older bucket gets it. Blocks. */
  public void run() {
    if (parts.sites().list(Site.KIND).isEmpty()) {
      return;
    }
    var existing = accounts.get();
    var walk = BucketWalk.of(parts.buckets(), BucketKind.GENERAL_PURPOSE);
    walk.outlines()
        .filter(bucket -> existing.contains(bucket.account()))
        .filter(bucket -> bucket.document(EventDocuments.REPLICATION).isPresent())
        .sorted(Comparator.comparing(Bucket::created))
        .forEach(outline -> walk.whole(outline).ifPresent(this::claim));
  }

  private void claim(Bucket bucket) {
    for (var rule :
        ReplicationConfiguration.of(bucket)
            .map(ReplicationConfiguration::rules)
            .orElse(List.of())) {
      var to = rule.destination();
      var site =
          parts
              .sites()
              .find(to.targetId())
              .map(Targets.Versioned::target)
              .filter(found -> found.admits(bucket.account()));
      try {
        site.ifPresent(found -> parts.claim(found, to.bucket(), bucket.account()));
      } catch (StoreException failed) {
        // An account that is beyond its limit must not hold up the rules of others.
        if (!failed.failure().isRefusal()) {
          throw failed;
        }
      }
    }
  }
}
