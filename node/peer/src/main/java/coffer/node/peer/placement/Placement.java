package coffer.node.peer.placement;

import coffer.node.peer.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;

/**
 * The placement of a blob's replicas by rendezvous hashing (Thaler and Ravishankar, "Using
 * Name-Based Mappings to Increase Hit Rates", 1998): every node has a weight for every blob, and
 * the nodes with the highest weights store it. Adding or removing a node moves only the blobs that
 * it has a high weight for.
 *
 * <p>Replicas are spread over the zones: with three zones one node from each, in a single zone its
 * first three. Nodes that are leaving get nothing, unless there are no others.
 *
 * <p>Weight: {@code mix(fnv(blob id) + mix(fnv(node id)))}, unsigned; {@code fnv} is FNV-1a of 64
 * bits over the hex digits and {@code mix} the finisher of SplitMix64. Must never change.
 */
public final class Placement {
  /** Number of replicas, if there are as many nodes. */
  public static final int COPIES = 3;

  private static final int ACKS = 2;
  private static final int SAFE_ZONES = 3;

  private Placement() {}

  /**
   * The placement of a new blob.
   *
   * @param targets the nodes that should store it, at most {@link #COPIES}; empty when the scope
   *     has no node
   * @param spares possible replacements, the best first
   * @param acks number of durable replicas that make the blob durable
   * @param ackZones number of different zones that these must be in
   */
  public record Plan(List<Member> targets, List<Member> spares, int acks, int ackZones) {
    public Plan {
      targets = List.copyOf(targets);
      spares = List.copyOf(spares);
    }
  }

  /**
   * The placement of a new blob.
   *
   * @param members all nodes of the cluster
   */
  public static Plan plan(Scope scope, String blobId, List<Member> members) {
    var ranked = ranked(blobId, placeable(scope, members));
    int copies = Math.min(COPIES, ranked.size());
    var targets = ranked.subList(0, copies);
    long zones = targets.stream().map(Member::zone).distinct().count();
    return new Plan(
        targets,
        ranked.subList(copies, ranked.size()),
        Math.min(ACKS, copies),
        zones >= SAFE_ZONES ? ACKS : 1);
  }

  /**
   * The number of copies that the blobs of a scope should have. A joining node counts although it
   * is no target yet: while it replaces a lost one, every blob is a copy short.
   */
  public static int copiesWanted(Scope scope, List<Member> members) {
    var staying =
        scope.among(members).stream().filter(node -> node.state() != Member.State.LEAVING).count();
    return (int) Math.min(COPIES, Math.max(staying, placeable(scope, members).size()));
  }

  /** The nodes that should store the blob. */
  public static List<Member> targets(Scope scope, String blobId, List<Member> members) {
    var ranked = ranked(blobId, placeable(scope, members));
    return ranked.subList(0, Math.min(COPIES, ranked.size()));
  }

  /**
   * The replacement for a node: one of its zone, else of a zone without a replica, else the best.
   *
   * @param spares at least one
   * @param others the other nodes with a replica
   */
  public static Member standIn(List<Member> spares, Member gone, List<Member> others) {
    return spares.stream()
        .min(
            Comparator.comparing((Member spare) -> !spare.zone().equals(gone.zone()))
                .thenComparing(
                    spare -> others.stream().anyMatch(one -> one.zone().equals(spare.zone()))))
        .orElseThrow();
  }

  /** Whether both are the same node, even if its address or state has changed. */
  public static boolean same(Member one, Member other) {
    return one.nodeId().equals(other.nodeId());
  }

  private static List<Member> placeable(Scope scope, List<Member> members) {
    var all = scope.among(members);
    var active = new ArrayList<>(all);
    active.removeIf(member -> member.state() != Member.State.ACTIVE);
    return active.isEmpty() ? all : active;
  }

  /** All nodes, in the order in which they get replicas. */
  private static List<Member> ranked(String blobId, List<Member> members) {
    if (members.size() <= 1) {
      return List.copyOf(members);
    }
    record Weighed(Member member, long weight) {}
    long blob = fnv(blobId);
    var byWeight = new ArrayList<Weighed>(members.size());
    for (var member : members) {
      byWeight.add(new Weighed(member, mix(blob + mix(fnv(member.nodeId())))));
    }
    byWeight.sort(
        (one, other) -> {
          int order = Long.compareUnsigned(other.weight, one.weight);
          return order != 0 ? order : one.member.nodeId().compareTo(other.member.nodeId());
        });
    // Nodes are ordered by their rank within their zone, which alternates between zones.
    record Turn(Member member, int round) {}
    var given = new HashMap<String, Integer>();
    var turns = new ArrayList<Turn>(members.size());
    for (var weighed : byWeight) {
      turns.add(new Turn(weighed.member, given.merge(weighed.member.zone(), 1, Integer::sum)));
    }
    turns.sort(Comparator.comparingInt(Turn::round));
    return turns.stream().map(Turn::member).toList();
  }

  private static long fnv(String text) {
    long hash = 0xcbf29ce484222325L;
    for (int index = 0; index < text.length(); index++) {
      hash = (hash ^ text.charAt(index)) * 0x100000001b3L;
    }
    return hash;
  }

  private static long mix(long bits) {
    long mixed = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
    return mixed ^ (mixed >>> 31);
  }
}
