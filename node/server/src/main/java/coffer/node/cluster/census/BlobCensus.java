package coffer.node.cluster.census;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Margin;
import coffer.node.peer.placement.Scope;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * The count of a group's blobs that are not as they should be; exchanged as JSON. It is all that
 * the health of a cluster knows of the way in which blobs are counted.
 *
 * @param basis the count holds as long as this does
 * @param blobs number of all, with garbage; 0 if unknown
 * @param states the blobs in each state but {@link Holding.State#WHOLE}
 * @param lacking by node id, the pieces that it should have, and lacks, has damaged, or cannot
 *     serve since it does not answer
 * @param estimated whether the count is still running: the readable blobs are extrapolated, and of
 *     the others there are at least so many
 * @param margin of the readable blobs in {@code states}
 * @param onReadOnlyDrives those of the blobs at risk that are readable only with drives that take
 *     no writes
 */
public record BlobCensus(
    String group,
    Basis basis,
    long blobs,
    Map<Holding.State, Long> states,
    Map<String, Long> lacking,
    boolean estimated,
    Margin margin,
    long onReadOnlyDrives) {

  /**
   * The nodes of a group at the time of a count.
   *
   * @param placement see {@link #placement(ClusterMap, Scope)}
   * @param members each as its id and state, sorted
   * @param silent ids of those that did not answer, sorted
   * @param drivesAbsent by node id, of the nodes that have any
   */
  public record Basis(
      String placement,
      List<String> members,
      List<String> silent,
      Map<String, Integer> drivesAbsent) {
    public Basis {
      members = List.copyOf(members);
      silent = List.copyOf(silent);
      drivesAbsent = Map.copyOf(drivesAbsent);
    }

    public static Basis of(
        ClusterMap map,
        Scope scope,
        Predicate<String> answers,
        ToIntFunction<String> drivesAbsent) {
      var nodes = scope.among(map.members());
      var ids = nodes.stream().map(Member::nodeId).sorted().toList();
      return new Basis(
          placement(map, scope),
          nodes.stream().map(member -> member.nodeId() + " " + member.state()).sorted().toList(),
          ids.stream().filter(answers.negate()).toList(),
          ids.stream()
              .filter(id -> drivesAbsent.applyAsInt(id) > 0)
              .collect(Collectors.toMap(id -> id, drivesAbsent::applyAsInt)));
    }

    /**
     * What decides the slots of a scope's blobs besides the members, as one line: the layout and
     * the nodes that are out. Empty without either.
     */
    public static String placement(ClusterMap map, Scope scope) {
      var layout =
          map.layout(scope)
              .map(
                  one ->
                      "layout "
                          + one.version()
                          + ", "
                          + one.copies().width()
                          + " copies"
                          + one.code().map(code -> ", " + code).orElse(""));
      return layout.orElse("")
          + scope.among(map.members()).stream()
              .map(Member::nodeId)
              .filter(map.out()::contains)
              .sorted()
              .map(id -> ", without " + id)
              .collect(Collectors.joining());
    }

    /** Whether pieces may be where nobody can look. */
    boolean hasGaps() {
      return !silent.isEmpty() || !drivesAbsent.isEmpty();
    }

    /** Whether the node or one of its drives is away. */
    boolean hasGap(String nodeId) {
      return silent.contains(nodeId) || drivesAbsent.containsKey(nodeId);
    }
  }

  public BlobCensus {
    states = Map.copyOf(states);
    lacking = Map.copyOf(lacking);
  }

  public long in(Holding.State state) {
    return states.getOrDefault(state, 0L);
  }

  /** Number of pieces that belong on the nodes that did not answer. */
  public long onSilentNodes() {
    return basis.silent().stream().mapToLong(node -> lacking.getOrDefault(node, 0L)).sum();
  }

  /** Number of blobs that lack a piece in one of their slots. */
  public long incomplete() {
    return states.values().stream().mapToLong(Long::longValue).sum();
  }
}
