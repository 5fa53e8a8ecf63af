package coffer.node.start;

import coffer.http.server.HttpServer;
import coffer.node.folder.FolderSpace;
import coffer.worker.Worker;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Phase 8 of a start: the node turns ready, and a member waits until its cluster can serve. The
 * steps that are added here are the first of the stop: the node tells the others, turns unready,
 * serves on for the drain delay, and hands over its leadership.
 */
final class StartCompletion {
  private static final Logger LOG = LoggerFactory.getLogger(StartCompletion.class);
  private static final Duration ROOM_INTERVAL = Duration.ofSeconds(1);
  private static final Duration LEADER_MAX = Duration.ofSeconds(45);

  /**
   * Limit of waiting for current rows, since a zone that is cut off serves without the region's
   * latest ones.
   */
  private static final Duration CURRENT_MAX = Duration.ofSeconds(5);

  private StartCompletion() {}

  static void await(NodeGateway gateway, HttpServer.Bound port) {
    var store = gateway.services().store();
    switch (store.role()) {
      case StandaloneRole _ -> turnReady(store, port);
      case MemberRole member -> awaitCluster(gateway, member, port);
    }
  }

  private static void turnReady(OpenedStore store, HttpServer.Bound port) {
    var run = store.run();
    run.stops()
        .addStep(
            "drain delay",
            () -> {
              port.disableKeepAlive();
              run.drain().begin();
            });
    run.turnReady();
    var locked = store.folder().locked();
    if (locked.isFull()) {
      var waiting = run.workers().add("wait for room", () -> restartIfRoom(locked));
      run.stops()
          .addStep("wait for room", waiting.retrying(ROOM_INTERVAL).wakeIn(ROOM_INTERVAL)::stop);
    }
    // It starts only now, since all cores were busy before.
    if (store.settings().s3()) {
      StartupFutures.ASIDE.execute(JitWarmup::run);
    }
  }

  private static Duration restartIfRoom(LockedFolder folder) {
    if (!FolderSpace.allowsWrites(folder.homePath())) {
      return ROOM_INTERVAL;
    }
    LOG.warn("the disk of {} has room again", folder.homePath());
    folder.run().restart();
    return Worker.DONE;
  }

  private static void awaitCluster(NodeGateway gateway, MemberRole member, HttpServer.Bound port) {
    var store = gateway.services().store();
    var health = gateway.services().health();
    var run = store.run();
    member.upkeep().listensAt(port.port());
    run.stops().addStep("leadership", member::transferLeadership);
    turnReady(store, port);
    run.stops().addStep("notice of the stop", health::announceStop);

    awaitLeader(store, member.upkeep());
    gateway.declarations().await(run::isEnding);
    // Unlike a restart after a fault, this one has the time to drain.
    var keeper = member.upkeep().keepRole(store.data().path(), health, run.supervision().restart());
    run.stops().addStep("role of an index node", keeper::stop);
  }

  /**
   * Waits for a leader of the zone's group, and more briefly for current rows and layouts, since a
   * node that knows few members stores few replicas. Both waits are limited, and end when there is
   * a reason to give up.
   */
  private static void awaitLeader(OpenedStore store, MemberUpkeep upkeep) {
    var index = store.index();
    var log = index.replicas().getLast().log();
    long start = System.nanoTime();
    long deadline = start + LEADER_MAX.toNanos();
    while (log.leader().isEmpty()
        || !index.known()
        || (!upkeep.hasCaughtUp() || store.layouts().lacksThisNode())
            && System.nanoTime() - start < CURRENT_MAX.toNanos()) {
      if (store.run().isEnding()) {
        return;
      }
      if (System.nanoTime() > deadline) {
        LOG.warn(
            "the zone's group has no leader yet; check that more than half of its voters are"
                + " running");
        return;
      }
      LockSupport.parkNanos(20_000_000);
    }
  }
}
