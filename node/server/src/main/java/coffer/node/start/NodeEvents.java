package coffer.node.start;

import coffer.node.cluster.status.TargetBacklog;
import coffer.node.index.outbox.StoreOutboxes;
import coffer.node.start.event.EventTasks;
import coffer.node.start.event.ListenerFeed;
import coffer.node.start.event.NodePause;
import coffer.node.start.event.NodeQueues;
import coffer.store.event.Outboxes;
import coffer.store.event.TargetFailures;
import java.util.List;
import java.util.Optional;

/** A node's outboxes, kept within their bounds, and their backlogs for the status. */
final class NodeEvents {

  private final StoreOutboxes outboxes;
  private final TargetFailures failures;
  private final NodeQueues queues;
  private final EventTasks periodic;
  private final ListenerFeed feed;
  private final NodePause pause;
  private volatile List<TargetBacklog> backlogs = List.of();

  NodeEvents(OpenedStore store) {
    outboxes = store.index().events().outboxes(store.index().index());
    store.stops().add("outboxes", outboxes);
    var time = store.time();
    var peers =
        switch (store.role()) {
          case StandaloneRole _ -> Optional.<NodeQueues.Peers>empty();
          case MemberRole member ->
              Optional.of(new NodeQueues.Peers(member.peering().server(), member.calls()));
        };
    queues = new NodeQueues(store.index(), outboxes, peers, time.dates());
    var tasks = store.run().workers("bounds of outboxes");
    failures = new TargetFailures(store.index().keyRing(), time.dates());
    pause = new NodePause(store.index(), store.data().path(), peers);
    pause.start(tasks);
    periodic = new EventTasks(store.index(), outboxes, pause::isInForce);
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
