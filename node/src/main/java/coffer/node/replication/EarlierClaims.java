package coffer.node.replication;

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

/**
 * The destinations of rules that release 0.3.0 has stored, which recorded no owners. Without this,
 * another account could claim that of a rule which is idle. Blocks.
 */
record EarlierClaims(Replicator.Parts parts) {

  /** Where two accounts have named the same destination, the older bucket's gets it. */
  void store() {
    if (parts.sites().list(Site.KIND).isEmpty()) {
      return;
    }
    var accounts = parts.accounts().get();
    var walk = BucketWalk.of(parts.buckets(), BucketKind.GENERAL_PURPOSE);
    walk.outlines()
        .filter(bucket -> accounts.contains(bucket.account()))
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
        site.ifPresent(
            found -> Waits.of(parts.owners().claim(found, to.bucket(), bucket.account())));
      } catch (StoreException failed) {
        // An account that is beyond its limit must not hold up the rules of others.
        if (!failed.failure().isRefusal()) {
          throw failed;
        }
      }
    }
  }
}
