package coffer.accidents;

import coffer.node.peer.placement.PieceId;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The search for the disks whose loss hurts most, from their files and without asking the node. */
final class WorstLoss {
  private final Map<Disk, List<PieceId>> pieces = new LinkedHashMap<>();
  private final Set<Disk> withIndex = new HashSet<>();

  private WorstLoss() {}

  /**
   * @param tieBreak picks among those that hurt alike
   */
  static List<Disk> among(List<Disk> disks, int count, int tieBreak) throws IOException {
    var search = new WorstLoss();
    for (var disk : disks) {
      search.pieces.put(disk, disk.pieces());
      if (disk.hasIndex()) {
        search.withIndex.add(disk);
      }
    }
    var byRest =
        IntStream.range(0, 1 << disks.size())
            .filter(mask -> Integer.bitCount(mask) == count)
            .mapToObj(
                mask ->
                    disks.stream().filter(disk -> (mask >> disks.indexOf(disk) & 1) == 1).toList())
            .collect(
                Collectors.groupingBy(search::spareWithout, TreeMap::new, Collectors.toList()));
    if (byRest.isEmpty()) {
      throw new AssertionError(count + " of " + disks + " cannot fail");
    }
    var worst = byRest.firstEntry().getValue();
    return worst.get(tieBreak % worst.size());
  }

  /** What the index or the weakest blob could still spare. */
  private int spareWithout(List<Disk> lost) {
    var before = spareByBlob(List.of());
    var after = spareByBlob(lost);
    return before.keySet().stream()
        .filter(blob -> before.get(blob) >= 0)
        .mapToInt(blob -> after.getOrDefault(blob, -1))
        .reduce(
            (int) withIndex.stream().filter(disk -> !lost.contains(disk)).count() - 1, Math::min);
  }

  private Map<String, Integer> spareByBlob(List<Disk> lost) {
    var left =
        pieces.keySet().stream()
            .filter(disk -> !lost.contains(disk))
            .flatMap(disk -> pieces.get(disk).stream())
            .collect(Collectors.toSet());
    return left.stream()
        .collect(
            Collectors.toMap(
                PieceId::blobId,
                piece ->
                    (int) left.stream().filter(piece::isSiblingOf).count()
                        + 1
                        - (piece instanceof PieceId.Shard shard ? shard.code().data() : 1),
                Math::max));
  }
}
