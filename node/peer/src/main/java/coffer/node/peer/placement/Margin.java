package coffer.node.peer.placement;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The losses that the weakest of some blobs survives. Pure; exchanged as JSON.
 *
 * @param pieces any so many of its pieces
 * @param nodes any so many nodes
 * @param zones any so many zones
 * @param piecesByNode as {@code pieces}, among the blobs that a node has a piece of
 * @param vitalNodes ids of those without which a blob cannot be read
 * @param vitalZones likewise
 */
public record Margin(
    int pieces,
    int nodes,
    int zones,
    Map<String, Integer> piecesByNode,
    Set<String> vitalNodes,
    Set<String> vitalZones) {
  /** That of no blobs at all. */
  public static final Margin UNLIMITED = atMost(Code.WIDTH_MAX);

  public Margin {
    piecesByNode = Map.copyOf(piecesByNode);
    vitalNodes = Set.copyOf(vitalNodes);
    vitalZones = Set.copyOf(vitalZones);
  }

  /** A limit for blobs of which only that much is known. */
  public static Margin atMost(int losses) {
    return new Margin(losses, losses, losses, Map.of(), Set.of(), Set.of());
  }

  /**
   * That of pieces which stand in for each other.
   *
   * @param held their number on each node
   * @param needed how many give the blob back
   */
  public static Margin of(Map<String, Integer> held, int needed, UnaryOperator<String> zoneOf) {
    var byZone = new HashMap<String, Integer>();
    held.forEach((node, count) -> byZone.merge(zoneOf.apply(node), count, Integer::sum));
    int spare = Math.max(0, held.values().stream().mapToInt(Integer::intValue).sum() - needed);
    var byNode = new HashMap<>(held);
    byNode.replaceAll((_, _) -> spare);
    return new Margin(
        spare,
        losses(held.values(), spare),
        losses(byZone.values(), spare),
        byNode,
        vital(held, spare),
        vital(byZone, spare));
  }

  /** How many of the largest holders can be lost. */
  public static int losses(Collection<Integer> holders, int spare) {
    int losses = 0;
    int left = spare;
    for (int pieces : holders.stream().sorted(Comparator.reverseOrder()).toList()) {
      left -= pieces;
      losses += left >= 0 && pieces > 0 ? 1 : 0;
    }
    return losses;
  }

  private static Set<String> vital(Map<String, Integer> holders, int spare) {
    var vital = new HashMap<>(holders);
    vital.values().removeIf(pieces -> pieces <= spare);
    return vital.keySet();
  }

  /** The failures that the blobs survive, if no drive holds two pieces of one. */
  public Tolerance tolerance() {
    return new Tolerance(zones, nodes, pieces);
  }

  /** That of the blobs of both. */
  public Margin and(Margin other) {
    var byNode = new HashMap<>(piecesByNode);
    other.piecesByNode.forEach((node, spare) -> byNode.merge(node, spare, Math::min));
    return new Margin(
        Math.min(pieces, other.pieces),
        Math.min(nodes, other.nodes),
        Math.min(zones, other.zones),
        byNode,
        either(vitalNodes, other.vitalNodes),
        either(vitalZones, other.vitalZones));
  }

  /**
   * That of one blob which can be read in both forms. They do not add up: they may share drives.
   */
  public Margin or(Margin other) {
    var byNode = new HashMap<>(piecesByNode);
    byNode.keySet().retainAll(other.piecesByNode.keySet());
    int spare = Math.max(pieces, other.pieces);
    byNode.replaceAll((_, _) -> spare);
    return new Margin(
        spare,
        Math.max(nodes, other.nodes),
        Math.max(zones, other.zones),
        byNode,
        both(vitalNodes, other.vitalNodes),
        both(vitalZones, other.vitalZones));
  }

  private static Set<String> either(Set<String> one, Set<String> other) {
    return one.containsAll(other)
        ? one
        : Stream.concat(one.stream(), other.stream()).collect(Collectors.toSet());
  }

  private static Set<String> both(Set<String> one, Set<String> other) {
    return one.stream().filter(other::contains).collect(Collectors.toSet());
  }
}
