package coffer.node.cluster.report;

import coffer.node.runtime.clock.ClockReading;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The report of a node about itself, exchanged as JSON.
 *
 * @param missingRuns number of blobs that it should have, but lacks or has damaged
 * @param healedRuns number of blobs that it has copied from others since its start
 * @param unmovedRuns while it is leaving: number of blobs that other nodes still lack
 * @param compared whether it has compared all its blobs with the index since its start
 * @param scrubbedAt start of the last completed scrub, in ms since 1970; 0 for none
 * @param zoneMembers number of nodes that are up in its zone's Pekko cluster; 0 while it is still
 *     joining; absent from a standalone node
 * @param sealLost whether it could not start again now, since the key outside that seals its root
 *     key does not answer
 * @param drives the data folder first
 * @param unheard ids of the nodes of which it has no present sign
 * @param overload absent unless it is overloaded
 * @param peerView absent from a standalone node
 */
public record NodeReport(
    String id,
    long missingRuns,
    long healedRuns,
    long unmovedRuns,
    boolean compared,
    long scrubbedAt,
    List<Group> groups,
    ClockReading clock,
    @Nullable Integer zoneMembers,
    boolean sealLost,
    DiskRoom disk,
    NodeFindings findings,
    Background background,
    LevelStatus level,
    List<DriveReport> drives,
    List<String> unheard,
    @Nullable OverloadReport overload,
    @Nullable PeerView peerView) {

  /**
   * A Raft group that it has a replica of.
   *
   * @param leader id of the leading node, as far as it knows; empty for none
   * @param applied index of the last applied entry
   * @param voters ids of nodes; the Raft peer id for a replica that is lost, diverged or rolled
   *     back
   * @param listeners ids of nodes
   * @param diverged ids of nodes that have applied other entries
   * @param rolledBack ids of nodes that have yet to regain entries
   */
  public record Group(
      String name,
      String leader,
      long applied,
      List<String> voters,
      List<String> listeners,
      List<String> diverged,
      List<String> rolledBack) {
    public Group {
      voters = List.copyOf(voters);
      listeners = List.copyOf(listeners);
      diverged = List.copyOf(diverged);
      rolledBack = List.copyOf(rolledBack);
    }

    /** A group whose replicas are all sound. */
    public Group(
        String name, String leader, long applied, List<String> voters, List<String> listeners) {
      this(name, leader, applied, voters, listeners, List.of(), List.of());
    }

    Group with(List<String> otherListeners) {
      return new Group(name, leader, applied, voters, otherListeners, diverged, rolledBack);
    }
  }

  public NodeReport {
    groups = List.copyOf(groups);
  }

  NodeReport with(List<Group> otherGroups) {
    return new NodeReport(
        id,
        missingRuns,
        healedRuns,
        unmovedRuns,
        compared,
        scrubbedAt,
        otherGroups,
        clock,
        zoneMembers,
        sealLost,
        disk,
        findings,
        background,
        level,
        drives,
        unheard,
        overload,
        peerView);
  }

  /** Whether it says that it has a present sign of that node. */
  public boolean hears(String nodeId) {
    return !unheard.contains(nodeId);
  }

  /** Whether that node leads one of the groups in which this one votes, as far as it knows. */
  public boolean follows(String nodeId) {
    return groups.stream()
        .anyMatch(group -> group.leader().equals(nodeId) && group.voters().contains(id));
  }
}
