package coffer.lab.cluster;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The check of what the drives hold of one blob. It must have all its copies or all shards of a
 * code, no two on a drive, spread so that it survives a node or a zone; copies must be equal, and
 * parity right.
 *
 * @param homes the nodes among which it is placed
 */
record BlobPieces(Topology topology, List<NodeId> homes, List<Piece> pieces) {
  private static final int SPREAD_MIN = 3;

  /**
   * A copy or a shard.
   *
   * @param suffix of its id: data shards, parity shards and its number in hex; empty for a first
   *     copy
   * @param content its number of chunks, 0 if it is incomplete, and its digest
   * @param fold the XOR of a shard's blocks, in hex
   */
  record Piece(DriveId drive, String suffix, String content, String fold) {
    boolean isWhole() {
      return !content.startsWith("0 ");
    }

    boolean isCopy() {
      return suffix.isEmpty() || part(0) == 1;
    }

    int part(int at) {
      return HexFormat.fromHexDigits(suffix, 2 * at, 2 * at + 2);
    }
  }

  /** Returns sentences with {@code %s} for the blob. */
  List<String> offences() {
    var whole = pieces.stream().filter(Piece::isWhole).toList();
    var copies = whole.stream().filter(Piece::isCopy).toList();
    var codes =
        whole.stream()
            .filter(piece -> !piece.isCopy())
            .collect(
                Collectors.groupingBy(
                    piece -> piece.suffix().substring(0, 4), TreeMap::new, Collectors.toList()))
            .values();
    var offences = new ArrayList<String>();
    var contents = new TreeSet<>(copies.stream().map(Piece::content).toList());
    if (contents.size() > 1) {
      offences.add("the copies of run %s differ: " + contents);
    }
    codes.stream()
        .filter(shards -> !parityIsRight(shards))
        .forEach(shards -> offences.add("run %s has a wrong shard among " + names(shards)));
    if (!areEnough(copies) && codes.stream().noneMatch(this::areComplete)) {
      offences.add(
          codes.isEmpty()
              ? tooFew(copies)
              : "run %s lacks shards, or they are not spread: " + names(whole));
    }
    return offences;
  }

  private boolean areEnough(List<Piece> copies) {
    long places =
        copies.stream()
            .map(copy -> topology.isStandalone() ? copy.drive() : copy.drive().node())
            .distinct()
            .count();
    return places >= topology.copiesAmong(homes.size());
  }

  private String tooFew(List<Piece> copies) {
    var holders = copies.stream().map(copy -> copy.drive().node()).toList();
    var lacking =
        homes.stream()
            .filter(node -> !holders.contains(node))
            .map(
                node ->
                    pieces.stream()
                        .filter(piece -> piece.drive().node().equals(node))
                        .findFirst()
                        .map(piece -> node + " has it in part: " + piece.content())
                        .orElse(node + " has nothing"))
            .toList();
    return "run %s is whole on " + holders + " only; " + lacking;
  }

  /** Whether all shards are there, and k are left without any one zone, node or drive. */
  private boolean areComplete(List<Piece> shards) {
    int data = shards.getFirst().part(0);
    int width = data + shards.getFirst().part(1);
    long zones = homes.stream().map(NodeId::zone).distinct().count();
    return leastWithoutOne(shards, Piece::drive) >= width - 1
        && numbers(shards.stream()) == width
        && (homes.size() < SPREAD_MIN
            || leastWithoutOne(shards, piece -> piece.drive().node()) >= data)
        && (zones < SPREAD_MIN
            || leastWithoutOne(shards, piece -> piece.drive().node().zone()) >= data);
  }

  private static long leastWithoutOne(List<Piece> shards, Function<Piece, Object> domain) {
    return shards.stream()
        .map(domain)
        .mapToLong(
            lost -> numbers(shards.stream().filter(shard -> !domain.apply(shard).equals(lost))))
        .min()
        .orElse(0);
  }

  private static long numbers(Stream<Piece> shards) {
    return shards.map(Piece::suffix).distinct().count();
  }

  /**
   * The code is linear, so the folds of the shards are a code word too. True if data shards lack.
   */
  private static boolean parityIsRight(List<Piece> shards) {
    int data = shards.getFirst().part(0);
    var folds = new TreeMap<Integer, String>();
    for (var shard : shards) {
      if (!folds.computeIfAbsent(shard.part(2), number -> shard.fold()).equals(shard.fold())) {
        return false;
      }
    }
    var cells = folds.headMap(data).values().stream().map(HexFormat.of()::parseHex).toList();
    return cells.size() < data
        || folds.tailMap(data).entrySet().stream()
            .allMatch(parity -> parity.getValue().equals(parity(parity.getKey(), cells)));
  }

  /** As the formats page defines it, without any of the node's code. */
  private static String parity(int number, List<byte[]> cells) {
    var sum = new byte[cells.getFirst().length];
    for (int column = 0; column < cells.size(); column++) {
      int divisor = number ^ column;
      int factor =
          IntStream.range(1, 256)
              .filter(each -> times(each, divisor) == 1)
              .findFirst()
              .orElseThrow();
      for (int at = 0; at < sum.length; at++) {
        sum[at] ^= (byte) times(factor, cells.get(column)[at] & 0xff);
      }
    }
    return HexFormat.of().formatHex(sum);
  }

  private static int times(int one, int other) {
    int product = 0;
    for (int bit = Byte.SIZE - 1; bit >= 0; bit--) {
      product = (product << 1) ^ (product >> 7) * 0x11d ^ (other >> bit & 1) * one;
    }
    return product;
  }

  private static List<String> names(List<Piece> pieces) {
    return pieces.stream()
        .map(piece -> (piece.isCopy() ? "copy" : piece.suffix()) + " on " + piece.drive())
        .toList();
  }
}
