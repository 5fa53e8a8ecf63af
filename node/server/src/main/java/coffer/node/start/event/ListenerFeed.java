package coffer.node.start.event;

import coffer.http.s3.operation.event.Listeners;
import coffer.node.index.outbox.StoreOutboxes;
import coffer.node.peer.placement.BucketHome;
import coffer.store.bucket.Bucket;
import coffer.store.event.Entry;
import coffer.store.event.Outboxes;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The events for a node's listeners: from its own rows, or else from the bucket's group. */
public final class ListenerFeed implements Listeners.Feed {
  /** Events for listeners stay for three seconds. */
  private static final Duration QUIET_PAUSE = Duration.ofMillis(250);

  private static final Duration BUSY_PAUSE = Duration.ofMillis(25);

  private final StoreOutboxes outboxes;
  private final Worker worker;

  public ListenerFeed(StoreOutboxes outboxes, Workers workers) {
    this.outboxes = outboxes;
    worker = workers.add("events for listeners", this::poll).retrying(QUIET_PAUSE);
  }

  private Duration poll() {
    if (!outboxes.hasPolledFollowers()) {
      return Worker.IDLE;
    }
    return outboxes.poll() ? BUSY_PAUSE : QUIET_PAUSE;
  }

  @Override
  public Outboxes.Registration follow(String outbox, Consumer<Entry> listener) {
    return outboxes.follow(outbox, listener);
  }

  @Override
  public CompletionStage<Listeners.Feed> of(Bucket bucket) {
    return outboxes
        .following(BucketHome.group(bucket))
        .thenApply(
            following ->
                (outbox, listener) -> {
                  var registration = following.apply(outbox, listener);
                  worker.wake();
                  return registration;
                });
  }
}
