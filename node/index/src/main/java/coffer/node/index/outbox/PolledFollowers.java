package coffer.node.index.outbox;

import coffer.store.event.Entry;
import coffer.store.event.Outboxes;
import coffer.store.event.Outboxes.Registration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Those who follow the outboxes of a group of which this node has no replica. */
final class PolledFollowers {
  private static final class Follower {
    private final String outbox;
    private final Consumer<Entry> listener;
    private volatile long heard;

    Follower(String outbox, long heard, Consumer<Entry> listener) {
      this.outbox = outbox;
      this.heard = heard;
      this.listener = listener;
    }

    void offer(Entry entry) {
      if (entry.sequence() > heard) {
        heard = entry.sequence();
        listener.accept(entry);
      }
    }
  }

  private final CalledOutboxes outboxes;
  private final Set<Follower> followers = ConcurrentHashMap.newKeySet();

  PolledFollowers(CalledOutboxes outboxes) {
    this.outboxes = outboxes;
  }

  /** Reports the entries after a sequence, in order. */
  Registration follow(String outbox, long after, Consumer<Entry> listener) {
    var follower = new Follower(outbox, after, listener);
    followers.add(follower);
    return () -> followers.remove(follower);
  }

  boolean isEmpty() {
    return followers.isEmpty();
  }

  /**
   * Reads the next page of each outbox once for all its followers. One poll at a time.
   *
   * @return whether there were any entries
   */
  CompletionStage<Boolean> poll() {
    CompletionStage<Boolean> any = CompletableFuture.completedStage(false);
    for (var same : followers.stream().collect(Collectors.groupingBy(of -> of.outbox)).values()) {
      any = any.thenCombine(poll(same), Boolean::logicalOr);
    }
    return any;
  }

  private CompletionStage<Boolean> poll(List<Follower> same) {
    long after = same.stream().mapToLong(each -> each.heard).min().orElseThrow();
    return outboxes
        .readUnlessSilent(same.getFirst().outbox, after, Outboxes.BATCH_MAX)
        .thenApply(
            entries -> {
              same.forEach(follower -> entries.forEach(follower::offer));
              return !entries.isEmpty();
            });
  }
}
