package coffer.node.start;

import coffer.node.config.DrainSettings;
import coffer.node.folder.mirror.Mirrors;
import coffer.worker.Workers;

/**
 * One run of a node, from the beginning of its start to the end of its stop. It owns what all
 * phases share: the workers, the order of the stop, and whether the node is ready or restarting.
 * Safe for use by several threads.
 */
final class NodeRun {
  private final Platform platform;
  private final Supervision supervision;
  private final Drain drain;
  private final Workers workers = new Workers();
  private final StopOrder stops = new StopOrder();
  private volatile boolean ready;
  private volatile boolean restarting;

  NodeRun(Platform platform, Supervision supervision, DrainSettings drain) {
    this.platform = platform;
    this.supervision = supervision;
    this.drain = new Drain(drain);
  }

  Platform platform() {
    return platform;
  }

  Supervision supervision() {
    return supervision;
  }

  Drain drain() {
    return drain;
  }

  Workers workers() {
    return workers;
  }

  StopOrder stops() {
    return stops;
  }

  /** Returns a new group of workers, which the stop ends at this point of its order. */
  Workers workers(String name) {
    return stops.add(name, workers.group());
  }

  /** Whether the start has come far enough for clients, and the stop has not begun. */
  boolean isReady() {
    return ready;
  }

  /** Makes the node ready, until the stop comes to this point of its order. */
  void turnReady() {
    stops.addStep("readiness", () -> ready = false);
    ready = true;
  }

  boolean isRestarting() {
    return restarting;
  }

  /** Whether the start should stop waiting, since a stop or a restart waits for the start. */
  boolean isEnding() {
    return restarting || supervision.stopRequested().getAsBoolean();
  }

  /** Asks for a restart after a fault, which has no time to drain. Never blocks. */
  void restart() {
    restarting = true;
    drain.hurry();
    supervision.restart().run();
  }

  /** Asks for a restart from a mirror, because the drive of the node's folder has failed. */
  void restartFromMirror(Mirrors.Departure why) {
    stops.expectFailedDrive(why == Mirrors.Departure.HUNG);
    restart();
  }
}
