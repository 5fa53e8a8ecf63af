package coffer.store.replication;

import coffer.store.bucket.Bucket;
import coffer.store.event.Backlog;
import coffer.store.event.Outboxes;
import coffer.store.event.TargetFailures;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The state of each rule's sender, as any node can tell it, and the requests for a resync.
 *
 * @param node the id of this node, by which a sender knows its own store
 * @param caughtUp completes once this node has all changes that were acknowledged before
 */
public record Replications(
    String node,
    Outboxes outboxes,
    ProgressRows progress,
    StrandedBuckets stranded,
    DestinationOwners owners,
    TargetFailures failures,
    Supplier<CompletionStage<Void>> caughtUp,
    InstantSource clock) {
  /** A search has no time; an outage that holds it up is reported at least this often. */
  private static final Duration RECENT = Duration.ofMinutes(1);

  /** A node that is behind would say that nothing waits, right after a write. */
  public CompletionStage<List<RuleLag>> lags(Bucket bucket, List<ReplicationRule> rules) {
    var lags = new ArrayList<RuleLag>();
    var read = caughtUp.get();
    for (var rule : rules) {
      read = read.thenCompose(_ -> lag(bucket, rule)).thenAccept(lags::add);
    }
    return read.thenApply(_ -> lags);
  }

  private CompletionStage<RuleLag> lag(Bucket bucket, ReplicationRule rule) {
    var outbox = rule.outbox(bucket.name());
    return outboxes
        .backlog(outbox)
        .thenApply(
            backlog -> {
              var stored = progress.of(bucket, outbox);
              boolean searching = rule.enabled() && stranded.dueSearch(bucket, stored).isPresent();
              var outage =
                  failures
                      .last(outbox)
                      .filter(last -> last.millis() >= waitingSince(backlog, stored, searching))
                      .map(TargetFailures.LastFailure::reason);
              long seconds = RuleLag.seconds(backlog, clock.instant());
              return new RuleLag(rule, backlog, seconds, stored, searching, outage);
            });
  }

  private long waitingSince(Backlog backlog, Progress stored, boolean searching) {
    var resync = stored.resync();
    var waiting = backlog.dropped() > backlog.settled() ? backlog.lastDrop() : backlog.oldest();
    long ofBacklog = waiting.map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
    long ofResync = resync == null || resync.finished() ? Long.MAX_VALUE : resync.id();
    long ofSearch = searching ? clock.millis() - RECENT.toMillis() : Long.MAX_VALUE;
    return Math.min(ofBacklog, Math.min(ofResync, ofSearch));
  }

  /** Has the leader compare both sides from the first key, in place of a resync that is running. */
  public CompletionStage<Void> resync(Bucket bucket, ReplicationRule rule) {
    return progress.update(
        bucket, rule.outbox(bucket.name()), stored -> stored.withNewResync(clock.instant()));
  }

  /** Notes that a bucket is about to get these rules. One that is renamed keeps its counts. */
  public CompletionStage<Void> changing(
      Bucket bucket, List<ReplicationRule> before, List<ReplicationRule> rules) {
    var ids = rules.stream().map(ReplicationRule::id).collect(Collectors.toSet());
    var replaced = new HashMap<Destination, Progress>();
    for (var old : before) {
      var of = progress.of(bucket, old.outbox(bucket.name()));
      if (!ids.contains(old.id()) && of.hasFindings()) {
        replaced.put(old.destination(), of);
      }
    }
    var unchanged = Set.copyOf(before);
    CompletionStage<Void> all = CompletableFuture.completedStage(null);
    for (var rule : rules) {
      var outbox = rule.outbox(bucket.name());
      if (unchanged.contains(rule)) {
        continue;
      }
      var earlier = Optional.ofNullable(replaced.remove(rule.destination()));
      if (earlier.isPresent() || progress.of(bucket, outbox).resync() != null) {
        all =
            all.thenCompose(
                _ ->
                    progress.update(
                        bucket,
                        outbox,
                        stored ->
                            earlier
                                .filter(_ -> !stored.hasFindings())
                                .map(stored::inheriting)
                                .orElse(stored)
                                .afterChangeOfRule(clock.instant())));
      }
    }
    return all;
  }
}
