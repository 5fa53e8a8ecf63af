package coffer.node.peer.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.Member;
import coffer.node.peer.partition.Difference.Kind;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.SlotTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests of the comparison of pieces under a layout. */
final class DifferencesTest {
  private static final Scope REGION = new Scope.Region();
  private static final Member SELF = new Member("a", "z", "h", 1, "p", Member.State.ACTIVE, "");
  private static final Code CODE = new Code(4, 2);

  /** Of one partition: coded, small, coded. */
  private final List<String> blobs =
      Stream.of("03", "01", "02")
          .map(
              lane ->
                  IntStream.iterate(1, at -> at + 1)
                      .mapToObj(at -> lane + "%030x".formatted(at))
                      .filter(blob -> Partitions.of(blob) == 7)
                      .findFirst()
                      .orElseThrow())
          .toList();

  private final Set<String> held = new TreeSet<>();

  /** The node has the first two slots of each table. */
  private static Share share(Code code) {
    SlotTable.Entries firstTwo = (_, slot) -> slot < 2 ? "a" : "b";
    var shards = new Layout.Shards(code, SlotTable.of(code.width(), firstTwo));
    var layout = new Layout(1, SlotTable.of(3, firstTwo), Optional.of(shards));
    return new Share(SELF, new ClusterMap(List.of(SELF), Set.of(), Map.of(REGION, layout)));
  }

  private Differences compare(Code code) {
    return Differences.of(
        new MemoryBlobList(
            () -> blobs.stream().map(blob -> new ListedBlob(REGION, blob, 1, false)).toList()),
        new MemoryCatalogue(held.stream().map(piece -> new HeldBlob(piece, 1, 1)).toList()),
        share(code));
  }

  private Map<String, Kind> kinds(Code code) {
    return compare(code).in(7).stream()
        .collect(Collectors.toMap(Difference::pieceId, Difference::kind));
  }

  @BeforeEach
  void holdTheShare() {
    blobs.forEach(blob -> share(CODE).pieces(REGION, blob).forEach(one -> held.add(one.text())));
    assertEquals(6, held.size());
    assertEquals(Digest.EMPTY, compare(CODE).digest(7));
  }

  @Test
  void eachMissingPieceIsNamedByTheDigestAlone() {
    for (var piece : List.copyOf(held)) {
      held.remove(piece);
      var found = compare(CODE);
      assertEquals(Optional.of(piece), found.single(7, found.digest(7)).map(Difference::pieceId));
      assertEquals(Map.of(piece, Kind.MISSING), kinds(CODE));
      held.add(piece);
    }
  }

  @Test
  void onlyPiecesOfBlobsWithoutARowAreUnnamed() {
    var coded = blobs.getFirst();
    var otherCode = new PieceId.Shard(coded, new Code(2, 1), 2).text();
    held.addAll(List.of(coded, otherCode));

    assertEquals(Map.of(coded, Kind.SURPLUS, otherCode, Kind.SURPLUS), kinds(CODE));
    assertEquals(List.of(), compare(CODE).unnamed(7));

    var withoutRows =
        Differences.of(
            new MemoryBlobList(List::of),
            new MemoryCatalogue(held.stream().map(piece -> new HeldBlob(piece, 1, 1)).toList()),
            share(CODE));
    assertEquals(blobs.stream().sorted().toList(), withoutRows.unnamed(7));
  }

  @Test
  void theSameNumbersOfAnyOtherCodeDiffer() {
    for (int data = 2; data <= Code.DATA_MAX; data++) {
      for (int parity = 1; parity <= Code.PARITY_MAX; parity++) {
        var code = new Code(data, parity);
        assertEquals(code.equals(CODE) ? 0 : 8, kinds(code).size(), code.toString());
      }
    }
  }
}
