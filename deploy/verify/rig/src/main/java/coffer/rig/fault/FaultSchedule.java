package coffer.rig.fault;

import coffer.rig.check.BusyPeriods;
import coffer.rig.check.CutOffZones;
import coffer.rig.check.DisabledKeys;
import coffer.rig.check.Finding;
import coffer.rig.check.Recovery;
import coffer.rig.health.Disturbance;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A schedule of faults, injected by threads of its own. */
public interface FaultSchedule extends AutoCloseable {
  /** Waits for a healthy cluster, before there is load. */
  default void prepare() throws InterruptedException {}

  /** Starts to inject faults, without waiting. */
  void start();

  /** Waits until the last fault has ended, or the time is over. */
  default void awaitEnd(Duration atMost) throws InterruptedException {}

  /** The work of a bucket's owner after a recovery. */
  interface Aftermath {
    /**
     * @param recovered one for each group, by {@link System#nanoTime}
     */
    void run(List<Recovery> recovered) throws IOException, InterruptedException;
  }

  /** Sets what is done after each recovery of a quorum, when all nodes serve again. */
  default void afterRecovery(Aftermath aftermath) {}

  /** A reader of all objects. */
  interface Reader {
    /** Returns the reads that got no answer. It leaves out the directory buckets of lost zones. */
    List<String> readThrough(List<URI> endpoints, Set<String> lostZones)
        throws InterruptedException;
  }

  /** Sets who reads while {@code can-fail} holds. To be called before the start. */
  default void readWith(Reader reader) {}

  /** Returns the recoveries of lost quorums, by {@link System#nanoTime}. */
  default List<Recovery> recoveries() {
    return List.of();
  }

  /** Returns the periods of overload in which all nodes ran, by {@link System#nanoTime}. */
  default List<BusyPeriods.Window> busyPeriods() {
    return List.of();
  }

  /** Returns the checks of how the cluster behaved in accidents. */
  default List<Finding> findings() {
    return List.of();
  }

  /** Returns what the faults do to the cluster now. For any thread. */
  default Disturbance disturbance() {
    return Disturbance.NONE;
  }

  /** Stops injecting faults and waits for the schedule's threads. */
  void stop() throws InterruptedException;

  /** Reverts all active faults: restarts killed nodes and restores links. */
  void heal() throws InterruptedException;

  /** Returns the number of injected faults by kind, without kinds that could not be injected. */
  Map<String, Integer> counts();

  /**
   * Returns the requested kinds that were not injected, or less often than planned, with the
   * reasons; such a run does not pass.
   */
  Map<String, String> notInjected();

  /**
   * Returns the periods in which the workload's KMS keys were disabled and all nodes were
   * connected, by {@link System#nanoTime}.
   */
  List<DisabledKeys.Window> disabledKeys();

  /** Returns the periods in which a cut-off zone had to serve, by {@link System#nanoTime}. */
  List<CutOffZones.Window> cutOffZones();

  /** Returns the log of injected faults, one line per event. */
  List<String> log();

  /** Whether its faults permit no errors after the SDK's retries. */
  boolean hiddenByRetries();

  /**
   * Returns the longest permitted time without an acknowledged write in a bucket; empty for no
   * limit.
   */
  Optional<Duration> writePauseMax();

  @Override
  void close();

  /** Returns a schedule without faults. */
  static FaultSchedule none() {
    return new FaultSchedule() {
      @Override
      public void start() {}

      @Override
      public void stop() {}

      @Override
      public void heal() {}

      @Override
      public Map<String, Integer> counts() {
        return Map.of();
      }

      @Override
      public Map<String, String> notInjected() {
        return Map.of();
      }

      @Override
      public List<DisabledKeys.Window> disabledKeys() {
        return List.of();
      }

      @Override
      public List<CutOffZones.Window> cutOffZones() {
        return List.of();
      }

      @Override
      public List<String> log() {
        return List.of();
      }

      @Override
      public boolean hiddenByRetries() {
        return true;
      }

      @Override
      public Optional<Duration> writePauseMax() {
        return Optional.empty();
      }

      @Override
      public void close() {}
    };
  }
}
