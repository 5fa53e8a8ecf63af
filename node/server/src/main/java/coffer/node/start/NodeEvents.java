package coffer.node.start;

import coffer.node.cluster.status.TargetBacklog;
import coffer.node.index.outbox.StoreOutboxes;
import coffer.node.start.event.EventTasks;
import coffer.node.start.event.ListenerFeed;
import coffer.node.start.event.NodePause;
import coffer.node.start.event.NodeQueues;
import coffer.store.event.Outboxes;
import coffer.store.event.TargetFailures;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;

/** A node's outboxes, kept within their bounds, and their backlogs for the status. */
final class NodeEvents {

  private final StoreOutboxes outboxes;
  private final TargetFailures failures;
  private final NodeQueues queues;
  private final EventTasks periodic;
  private final ListenerFeed feed;
  private final NodePause pause;
  private volatile List<TargetBacklog> backlogs = List.of();

  /**
   * @param stopWith registers started services, to be stopped in reverse order
   */
  NodeEvents(NodeComponents base, Path folder, BiConsumer<String, AutoCloseable> stopWith) {
    outboxes = base.index().events().outboxes(base.index().index());
    stopWith.accept("outboxes", outboxes);
    var time = base.time();
    var peers =
        base.others()
            .map(ClusterServices::peering)
            .map(of -> new NodeQueues.Peers(of.server(), of.calls()));
    queues = new NodeQueues(base.index(), outboxes, peers, time.dates());
    var tasks = base.workers().group();
    failures = new TargetFailures(base.index().keyRing(), time.dates());
    pause = new NodePause(base.index(), folder, peers);
    pause.start(tasks);
    periodic = new EventTasks(base.index(), outboxes, pause::isInForce);
    periodic.every(
        tasks,
        "failures of targets",
        () -> {
          if (outboxes.leads()) {
            failures.save();
          }
        });
    tasks.every(NodeQueues.SWEEP_INTERVAL, "memory of queues", queues::sweep);
    periodic.every(
        tasks,
        "bounds of outboxes",
        () -> outboxes.trim(time.agreed().filter(_ -> !pause.isInForce())));
    periodic.every(
        tasks,
        "backlogs of events",
        () -> {
          outboxes.look();
          backlogs = TargetBacklog.of(outboxes.bounded(), time.dates().instant());
        });
    feed = new ListenerFeed(outboxes, tasks);
    stopWith.accept("bounds of outboxes", tasks);
  }

  Outboxes outboxes() {
    return outboxes;
  }

  NodePause pause() {
    return pause;
  }

  ListenerFeed feed() {
    return feed;
  }

  TargetFailures failures() {
    return failures;
  }

  EventTasks tasks() {
    return periodic;
  }

  NodeQueues queues() {
    return queues;
  }

  /** As of a second ago. */
  List<TargetBacklog> backlogs() {
    return backlogs;
  }
}
