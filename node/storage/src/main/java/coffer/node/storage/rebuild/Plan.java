package coffer.node.storage.rebuild;

import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * What a node does about the pieces of one blob that it lacks. Pure.
 *
 * @param build the pieces to build now: lacking ones, or copies for a blob that waits for its
 *     shards
 * @param waiting lacking pieces that need a node or a drive to return first
 * @param sourceless lacking pieces that nothing is left to build from
 */
public record Plan(List<PieceId> build, List<PieceId> waiting, List<PieceId> sourceless) {

  /**
   * What a node knows of a blob.
   *
   * @param lacking its pieces that are missing or damaged: copies, or shards of one code
   * @param slots as {@link ClusterMap#slots}
   * @param copies as {@link ClusterMap#copies}
   * @param stock includes the damaged pieces
   * @param readOnly those of its pieces in the stock that are only on read-only drives. They are
   *     sources, and need a place on another drive.
   */
  public record Facts(
      String nodeId,
      List<PieceId> lacking,
      List<Slot> slots,
      List<Slot> copies,
      Stock stock,
      Set<PieceId> readOnly) {

    /** The facts of a node without read-only drives. */
    public Facts(
        String nodeId, List<PieceId> lacking, List<Slot> slots, List<Slot> copies, Stock stock) {
      this(nodeId, lacking, slots, copies, stock, Set.of());
    }

    /**
     * The node's pieces that fill no slot. They need not keep a sibling off their drive, unless
     * that fills none either, since the layout has changed after it was found missing.
     */
    public Set<PieceId> surplus() {
      if (!lacking.stream().map(this::here).allMatch(this::isWanted)) {
        return Set.of();
      }
      return stock.held().stream()
          .filter(slot -> slot.nodeId().equals(nodeId))
          .filter(slot -> !isWanted(slot))
          .map(Slot::piece)
          .collect(Collectors.toSet());
    }

    private boolean isWanted(Slot slot) {
      return slots.contains(slot) || copies.contains(slot);
    }

    private Slot here(PieceId piece) {
      return new Slot(piece, nodeId);
    }

    private boolean holds(PieceId piece) {
      return stock.held().contains(here(piece)) && !readOnly.contains(piece);
    }

    private boolean hasSourceFor(PieceId piece) {
      return readOnly.contains(piece) || stock.yields(here(piece));
    }
  }

  /**
   * The room for pieces; asked only if it matters.
   *
   * @param drives by a node's id, the number of its drives that take writes; 0 if it is away
   * @param vacancies the number of this node's drives that can take a sibling of the piece
   */
  public record Room(ToIntFunction<String> drives, ToIntFunction<PieceId> vacancies) {}

  public static Plan of(Facts blob, Room room) {
    var possible = blob.lacking().stream().collect(Collectors.partitioningBy(blob::hasSourceFor));
    var wanted = possible.getOrDefault(true, List.of());
    var build = fitting(isInVain(blob, room) ? meanwhile(blob, room) : wanted, blob, room);
    return new Plan(
        build,
        wanted.stream().filter(piece -> !build.contains(piece)).toList(),
        possible.getOrDefault(false, List.of()));
  }

  /**
   * Whether this would begin a conversion that cannot end now. The blob would then take the room of
   * both forms, for as long as a node or drive is away.
   */
  private static boolean isInVain(Facts blob, Room room) {
    var stock = blob.stock();
    if (stock.spareLike(blob.lacking().getFirst()) >= 0
        || !stock.readable()
        || blob.lacking().stream().anyMatch(blob::holds)) {
      return false;
    }
    var counts =
        blob.slots().stream().collect(Collectors.groupingBy(Slot::nodeId, Collectors.counting()));
    return counts.entrySet().stream()
        .anyMatch(node -> room.drives().applyAsInt(node.getKey()) < node.getValue());
  }

  /** What keeps a blob redundant while its conversion waits. */
  private static List<PieceId> meanwhile(Facts blob, Room room) {
    var stock = blob.stock();
    if (stock.copies() == 0) {
      return stock.spare() > 0 ? List.of() : blob.lacking();
    }
    var reached =
        blob.copies().stream()
            .filter(slot -> room.drives().applyAsInt(slot.nodeId()) > slot.piece().number())
            .toList();
    if (stock.copies() >= reached.size()) {
      return List.of();
    }
    var empty = reached.stream().filter(slot -> !stock.held().contains(slot)).toList();
    var own = empty.stream().filter(slot -> slot.nodeId().equals(blob.nodeId())).toList();
    // A node without a shard of the blob does not look at it, so shards stand in for its copy.
    var looking = blob.slots().stream().map(Slot::nodeId).toList();
    return own.isEmpty() && !empty.stream().map(Slot::nodeId).allMatch(looking::contains)
        ? blob.lacking()
        : own.stream().map(Slot::piece).toList();
  }

  /** Those that have a drive to go to; a damaged one has its own. */
  private static List<PieceId> fitting(List<PieceId> pieces, Facts blob, Room room) {
    var absent = pieces.stream().filter(piece -> !blob.holds(piece)).toList();
    int vacancies = absent.isEmpty() ? 0 : vacancies(absent, blob, room);
    return pieces.stream()
        .filter(piece -> blob.holds(piece) || absent.indexOf(piece) < vacancies)
        .toList();
  }

  /**
   * A piece that waits is forgotten until the number of drives changes, so only that number may
   * make it wait. A sibling that moves bars two drives for a moment; the write is then tried.
   */
  private static int vacancies(List<PieceId> absent, Facts blob, Room room) {
    var first = absent.getFirst();
    int found = room.vacancies().applyAsInt(first);
    if (found >= absent.size()) {
      return found;
    }
    var surplus = blob.surplus();
    long siblings =
        blob.stock().held().stream()
            .filter(slot -> slot.nodeId().equals(blob.nodeId()))
            .map(Slot::piece)
            .filter(piece -> piece.isSiblingOf(first) && !surplus.contains(piece))
            .filter(blob::holds)
            .distinct()
            .count();
    return Math.max(found, room.drives().applyAsInt(blob.nodeId()) - (int) siblings);
  }
}
