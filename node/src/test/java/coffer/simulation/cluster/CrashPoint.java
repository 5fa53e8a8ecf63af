package coffer.simulation.cluster;

import static coffer.simulation.jvm.Site.Point.RETURN;
import static coffer.simulation.jvm.Site.Point.START;

import coffer.simulation.jvm.Patch;
import coffer.simulation.jvm.Site;
import coffer.simulation.jvm.hook.Hooks;
import coffer.simulation.scheduler.SimulatedProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The places between the steps of an operation. A crash at a random time would seldom hit one. */
public enum CrashPoint {
  BEFORE_A_SEAT_CHANGES(Operation.ROLE, START, "index.GroupChanges#store"),
  AFTER_A_SEAT_CHANGES(Operation.ROLE, RETURN, "index.GroupChanges#store"),
  AFTER_A_NOTE_FOR_THE_NEXT_START(Operation.ROLE, RETURN, "index.ChosenReplica#create"),
  AFTER_THE_LOG_IS_OPENED(Operation.ROLE, START, "index.ChosenReplica#opened"),
  BEFORE_THE_VOTERS_CHANGE(Operation.ROLE, START, "cluster.topology.SeatKeeper#change"),
  AFTER_THE_VOTERS_CHANGE(Operation.ROLE, RETURN, "cluster.topology.SeatKeeper#change"),
  AS_ROWS_ARE_COPIED(Operation.ROLE, RETURN, "index.log.raft.SnapshotInstall#start"),
  AS_A_REPLICA_IS_DELETED(Operation.ROLE, RETURN, "runtime.BadInodes#deleteOrSetAside"),
  AFTER_A_NAME_IS_REFERRED(Operation.BUCKET, START, "index.BucketLookups#createIn"),
  AFTER_A_CREATION_IS_DECIDED(Operation.BUCKET, RETURN, "index.decision.BucketDecisions#create"),
  AFTER_A_DELETION_IS_DECIDED(Operation.BUCKET, RETURN, "index.decision.BucketDecisions#delete"),
  AFTER_A_DELETION_IS_COMMITTED(Operation.BUCKET, START, "bucket.ShardedBuckets#afterCaches");

  /** What the steps belong to. */
  public enum Operation {
    /** Founding the group of objects, and moving the role of an index node. */
    ROLE,
    /** Creating and deleting a bucket. */
    BUCKET
  }

  /** Those who are told, on the thread of a node, that it has reached a point. */
  public static final class Watchers {
    private final List<Consumer<CrashPoint>> all = new ArrayList<>();

    public void add(Consumer<CrashPoint> watcher) {
      all.add(watcher);
    }

    public void remove(Consumer<CrashPoint> watcher) {
      all.remove(watcher);
    }
  }

  private final Operation operation;
  private final Site site;

  CrashPoint(Operation operation, Site.Point point, String method) {
    this.operation = operation;
    site = new Site("coffer.node." + method, point);
  }

  public Operation operation() {
    return operation;
  }

  public Patch patch() {
    return new Patch(
        site,
        _ -> {
          SimulatedProcess.current()
              .find(Watchers.class)
              .ifPresent(watchers -> List.copyOf(watchers.all).forEach(one -> one.accept(this)));
          return Hooks.PROCEED;
        });
  }

  public String label() {
    return "crash: " + name();
  }
}
