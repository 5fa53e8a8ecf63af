package coffer.node.backup.service;

import coffer.node.index.IndexNode;
import coffer.store.replication.Progress;
import coffer.store.replication.ProgressRows;
import coffer.store.replication.ReplicationConfiguration;
import coffer.store.replication.ReplicationRule;
import java.io.IOException;
import java.util.List;

/**
 * The replication rules of restored buckets. Their backlogs are not in a backup, so they would
 * report no lag while versions are pending. Blocks.
 */
record RestoredRules(IndexNode index) {
  /** Notes of each rule of these buckets that it needs a resync. */
  void mark(List<String> buckets) throws IOException {
    var progress = new ProgressRows(index.keyRing());
    for (var name : buckets) {
      var bucket = BackupCalls.done(index.index().findBucket(name), "the index does not answer");
      List<ReplicationRule> rules =
          bucket
              .flatMap(ReplicationConfiguration::of)
              .map(ReplicationConfiguration::rules)
              .orElse(List.of());
      for (var rule : rules) {
        BackupCalls.done(
            progress.update(bucket.orElseThrow(), rule.outbox(name), Progress::afterRestore),
            "the state of a replication rule could not be saved");
      }
    }
  }
}
