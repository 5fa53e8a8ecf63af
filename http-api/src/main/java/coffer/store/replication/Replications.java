package coffer.store.replication;

import coffer.store.bucket.Bucket;
import coffer.store.event.Backlog;
import coffer.store.event.Outboxes;
import coffer.store.event.TargetFailures;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;

/** The state of each rule's sender, as any node can tell it, and the requests for a resync. */
public record Replications(
    Outboxes outboxes, ProgressRows progress, TargetFailures failures, InstantSource clock) {
  public CompletionStage<RuleLag> lag(Bucket bucket, ReplicationRule rule) {
    var outbox = rule.outbox(bucket.name());
    return outboxes
        .backlog(outbox)
        .thenApply(
            backlog -> {
              var stored = progress.of(bucket, outbox);
              var outage =
                  failures
                      .last(rule.destination().targetId())
                      .filter(last -> last.millis() >= waitingSince(backlog, stored))
                      .map(TargetFailures.LastFailure::reason);
              long seconds = RuleLag.seconds(backlog, clock.instant());
              return new RuleLag(rule, backlog, seconds, stored, outage);
            });
  }

  private static long waitingSince(Backlog backlog, Progress stored) {
    var resync = stored.resync();
    var waiting = backlog.dropped() > backlog.settled() ? backlog.lastDrop() : backlog.oldest();
    return Math.min(
        waiting.map(Instant::toEpochMilli).orElse(Long.MAX_VALUE),
        resync == null || resync.finished() ? Long.MAX_VALUE : resync.id());
  }

  /** Has the leader compare both sides from the first key, in place of a resync that is running. */
  public CompletionStage<Void> resync(Bucket bucket, ReplicationRule rule) {
    return progress.update(
        bucket, rule.outbox(bucket.name()), stored -> stored.withNewResync(clock.instant()));
  }
}
