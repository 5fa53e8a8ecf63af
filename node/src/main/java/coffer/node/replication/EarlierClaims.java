package coffer.node.replication;

import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.event.EventDocuments;
import coffer.store.event.Site;
import coffer.store.event.Targets;
import coffer.store.replication.ReplicationConfiguration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The destinations of rules that release 0.3.0 has stored, which recorded no owners. Without this,
 * another account could claim that of a rule which is idle. Blocks.
 */
record EarlierClaims(Replicator.Parts parts) {
  private static final int PAGE = 1000;

  /** Where two accounts have named the same destination, the older bucket's gets it. */
  void store() {
    if (parts.sites().list(Site.KIND).isEmpty()) {
      return;
    }
    parts.accounts().get().stream()
        .flatMap(this::bucketsOf)
        .filter(bucket -> bucket.document(EventDocuments.REPLICATION).isPresent())
        .sorted(Comparator.comparing(Bucket::created))
        .forEach(this::claim);
  }

  private void claim(Bucket bucket) {
    for (var rule : ReplicationConfiguration.of(bucket).orElseThrow().rules()) {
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

  private Stream<Bucket> bucketsOf(String account) {
    return Stream.iterate(
            page(account, ""),
            page -> !page.isEmpty(),
            page -> page(account, page.getLast().name()))
        .flatMap(List::stream);
  }

  private List<Bucket> page(String account, String after) {
    return Waits.of(parts.buckets().list(BucketKind.GENERAL_PURPOSE, account, after, PAGE));
  }
}
