package coffer.node.cluster.census;

import coffer.node.peer.Member;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The count of a group's blobs that are not as they should be; exchanged as JSON. It is all that
 * the health of a cluster knows of the way in which blobs are counted.
 *
 * @param basis the count holds as long as this does
 * @param misplaced blobs with enough copies, of which some are not on the nodes that should have
 *     them
 * @param lacking by node id, the copies that it should have, and lacks, has damaged, or cannot
 *     serve since it does not answer
 */
public record Census(
    String group,
    Basis basis,
    long misplaced,
    long degraded,
    long unavailable,
    long lost,
    Map<String, Long> lacking) {

  /**
   * The nodes of a group at the time of a count.
   *
   * @param members each as its id and state, sorted
   * @param silent ids of those that did not answer, sorted
   */
  public record Basis(List<String> members, List<String> silent) {
    public Basis {
      members = List.copyOf(members);
      silent = List.copyOf(silent);
    }

    /**
     * @param members the nodes of the group
     */
    public static Basis of(List<Member> members, Predicate<String> answers) {
      return new Basis(
          members.stream().map(member -> member.nodeId() + " " + member.state()).sorted().toList(),
          members.stream().map(Member::nodeId).filter(answers.negate()).sorted().toList());
    }
  }

  public Census {
    lacking = Map.copyOf(lacking);
  }

  /** Number of copies that belong on the nodes that did not answer. */
  public long onSilentNodes() {
    return basis.silent().stream().mapToLong(node -> lacking.getOrDefault(node, 0L)).sum();
  }

  /** Number of blobs that lack a copy on a node that should have one. */
  public long incomplete() {
    return misplaced + degraded + unavailable + lost;
  }
}
