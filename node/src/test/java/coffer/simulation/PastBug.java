package coffer.simulation;

import coffer.node.storage.quorum.Transition;
import coffer.simulation.fault.Fault;
import coffer.simulation.jvm.Internals;
import coffer.simulation.jvm.Patch;
import coffer.simulation.jvm.Site;
import coffer.simulation.jvm.hook.Hooks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Bugs that the product once had, to test the simulation itself. Each turns off the code that fixed
 * it, and names the faults to which a search for it is limited unless others are given.
 */
enum PastBug {
  /** Removed nodes went on serving, so a write was acknowledged that only they had stored. */
  REMOVED_NODES_LOSE_WRITES(
      List.of(Fault.NEW_MACHINES),
      returning("peer.Rosters#excludes", false),
      returning("index.call.IndexHandler#isJoin", true),
      skipping("cluster.recover.FenceWatch#ask")),

  /** Two shards that changes of the layout had left on one drive stayed there until a restart. */
  SIBLINGS_SHARE_A_DRIVE(
      List.of(Fault.CODE_AND_BACK),
      skipping("storage.drive.CrowdedDrives#add"),
      skipping("storage.drive.PendingMoves#addUrgent"),
      patch("storage.drive.PendingMoves#requestPass", _ -> ignoreRequestForSiblings())),

  /** A leader whose disk hung kept its role, and so stopped all writes. */
  FROZEN_LEADER_STAYS(
      List.of(Fault.LEADER_WITHOUT_DISK), skipping("index.log.raft.StalledLeader#check")),
  /** A leader that only Raft could reach kept its role. */
  UNCALLABLE_LEADER_STAYS(
      List.of(Fault.LEADER_WITHOUT_CALLS),
      returning("cluster.health.IsolatedLeader#shouldHandOver", false)),
  /** A log that had failed one flush stayed closed until an operator restarted the node. */
  FAILED_LOG_STAYS_CLOSED(List.of(Fault.FAILING_FLUSHES), skipping("index.DiskFaultHandler#check")),
  /** A download broke when the grace period of its replaced object ended. */
  DOWNLOAD_LOSES_ITS_BLOB(List.of(Fault.SLOW_DOWNLOAD), skipping("object.hold.ReadHolds$Hold#add")),
  /** An upload that waited for its client did not notice that nodes had forgotten its shards. */
  UPLOAD_MISSES_RESTARTS(
      List.of(Fault.ROLLING_RESTART), ignoringUnreachableNodes(/* coded= */ true)),
  /** The same was true of copies, which an upload writes once it has lost too many shards. */
  IDLE_COPIES_MISS_RESTARTS(
      List.of(Fault.ROLLING_RESTART), ignoringUnreachableNodes(/* coded= */ false)),
  /** Garbage was kept for as long as leaders changed more often than its grace period lasts. */
  ELECTIONS_KEEP_GARBAGE(
      List.of(Fault.FREQUENT_ELECTIONS),
      returning("object.lifecycle.GarbageCollection#earliestOfAnyNode", Optional.empty())),
  /** Each election restarted the time after which a dead node's data is rebuilt. */
  ELECTIONS_KEEP_DEAD_NODES(
      List.of(Fault.FREQUENT_ELECTIONS),
      patch("cluster.layout.Observations#follow", arguments -> forgetWhoIsAway(arguments[0]))),
  /** A garbage collection of the leader's JVM caused an election. */
  PAUSE_DEPOSES_LEADER(
      List.of(Fault.LEADER_PAUSE), returning("index.log.raft.PausedLeader#denies", false)),
  /** A drive whose journal had failed one flush took no writes until its node was restarted. */
  FAILED_DRIVE_STAYS_OUT(
      List.of(Fault.FAILING_FLUSHES), skipping("storage.disk.StoreRecovery#recover"));

  private final List<Fault> faults;
  private final List<Patch> patches;

  PastBug(List<Fault> faults, Patch... patches) {
    this.faults = faults;
    this.patches = List.of(patches);
  }

  List<Fault> faults() {
    return faults;
  }

  List<Patch> patches() {
    return patches;
  }

  /** The fixes added the requests of these two methods. */
  private static @Nullable Object ignoreRequestForSiblings() {
    var callers = Set.of("removeTwins", "move");
    boolean forSiblings =
        StackWalker.getInstance()
            .walk(frames -> frames.anyMatch(frame -> callers.contains(frame.getMethodName())));
    return forSiblings ? null : Hooks.PROCEED;
  }

  private static @Nullable Object forgetWhoIsAway(Object observations) {
    Map<?, ?> seen = Internals.get(observations, "seen");
    seen.clear();
    return null;
  }

  private static Patch ignoringUnreachableNodes(boolean coded) {
    return patch(
        "storage.quorum.Transition#dropUnreachable",
        arguments ->
            ((Transition) arguments[0]).next().quorum().isCoded() == coded ? null : Hooks.PROCEED);
  }

  private static Patch patch(String method, Patch.Action action) {
    return new Patch(new Site("coffer.node." + method, Site.Point.START), action);
  }

  private static Patch returning(String method, Object result) {
    return patch(method, _ -> result);
  }

  private static Patch skipping(String method) {
    return patch(method, _ -> null);
  }
}
