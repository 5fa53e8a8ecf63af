package coffer.node.start.event;

import coffer.node.index.IndexNode;
import coffer.node.index.outbox.StoreOutboxes;
import coffer.store.event.Target;
import coffer.worker.Workers;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * The periodic tasks about events. They rest while the store has no target and no outbox.
 *
 * @param paused whether no event may be sent; never blocks
 */
public record EventTasks(IndexNode index, StoreOutboxes outboxes, BooleanSupplier paused) {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** In case a notification is missed. */
  private static final Duration REST = Duration.ofMinutes(1);

  /** Runs a task each second while it may have work. */
  public void every(Workers workers, String name, Workers.Task task) {
    var worker =
        workers.add(
            name,
            () -> {
              // Looked up first, so that the last run sees the store without them.
              boolean inUse = outboxes.exist() || !index.keyRing().scan(Target.ROWS).isEmpty();
              task.run();
              return inUse ? INTERVAL : REST;
            });
    Runnable review = () -> worker.wakeIn(INTERVAL);
    index.events().onKeysOrMembers(review);
    index.events().onOutboxes(review);
    index.events().onReload(review);
    worker.retrying(INTERVAL).wakeIn(INTERVAL);
  }
}
