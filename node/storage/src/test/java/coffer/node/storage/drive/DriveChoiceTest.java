package coffer.node.storage.drive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class DriveChoiceTest {
  private static final int BLOBS = 8000;
  private static final Code CODE = new Code(4, 2);

  private record Disc(
      long seed, long totalBytes, long freeBytes, boolean takesPieces, boolean isFilling)
      implements DriveChoice.Seat {}

  private static Disc disc(long seed, long totalBytes) {
    return new Disc(seed, totalBytes, totalBytes / 2, true, false);
  }

  private static List<Disc> equal(int count) {
    return IntStream.range(0, count).mapToObj(seed -> disc(seed, 1000)).toList();
  }

  private static List<String> blobs() {
    var random = new Random(1);
    return Stream.generate(() -> "03019000000000%018x".formatted(random.nextLong() >>> 1))
        .limit(BLOBS)
        .toList();
  }

  private static List<PieceId> shards(String blob) {
    return IntStream.range(0, CODE.width())
        .<PieceId>mapToObj(number -> new PieceId.Shard(blob, CODE, number))
        .toList();
  }

  @Test
  void homesFollowTheSizes() {
    var discs = List.of(disc(1, 1000), disc(2, 2000), disc(3, 5000));
    var choice = new DriveChoice<>(discs, false);
    var counts =
        blobs().stream()
            .map(blob -> choice.home(PieceId.parse(blob)))
            .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    for (var disc : discs) {
      assertEquals(1.0, counts.getOrDefault(disc, 0L) / (double) disc.totalBytes(), 0.08);
    }
  }

  @Test
  void siblingsOnOneNodeHaveDifferentHomes() {
    var choice = new DriveChoice<>(equal(6), true);
    for (var blob : blobs().subList(0, 200)) {
      assertEquals(6, shards(blob).stream().map(choice::home).distinct().count());
      for (var shard : shards(blob)) {
        assertEquals(choice.home(shard), choice.order(shard).getFirst());
        assertEquals(Set.copyOf(equal(6)), Set.copyOf(choice.order(shard)));
      }
    }
  }

  @Test
  void shardWhoseHomeIsAwayDisplacesOnlyTheLastOne() {
    var discs = new ArrayList<>(equal(5));
    discs.add(new Disc(9, 1000, 500, false, false));
    var choice = new DriveChoice<>(discs, true);
    for (var blob : blobs().subList(0, 200)) {
      var last = choice.home(shards(blob).getLast());
      for (var shard : shards(blob).subList(0, 5)) {
        var home = choice.home(shard);
        assertEquals(home.takesPieces() ? home : last, choice.targets(shard).getFirst());
      }
    }
  }

  @Test
  void newDriveDrawsItsShareAndNothingElseMoves() {
    var before = new DriveChoice<>(equal(8), true);
    var added = new Disc(99, 1000, 1000, true, true);
    var after =
        new DriveChoice<>(Stream.concat(equal(8).stream(), Stream.of(added)).toList(), true);
    var moves =
        blobs().stream()
            .flatMap(blob -> shards(blob).stream())
            .flatMap(
                shard ->
                    after.destinations(shard, before.home(shard), DriveChoice.Urge.NONE).stream())
            .toList();

    assertEquals(Set.of(added), Set.copyOf(moves));
    assertEquals(1.0, moves.size() / (6.0 * BLOBS / 9), 0.03);
  }

  @Test
  void driveShedsFromATwentiethFreeToATenthIfAnotherHasRoom() {
    var tight = new Disc(1, 1000, 40, true, false);
    var relieving = new Disc(2, 1000, 80, true, false);
    var choice = new DriveChoice<>(List.of(tight, relieving, disc(3, 1000)), false);
    var piece = PieceId.parse(blobs().getFirst());

    assertTrue(choice.sheds(tight, false) && choice.sheds(relieving, true));
    assertFalse(choice.sheds(relieving, false));
    assertFalse(new DriveChoice<>(List.of(tight, relieving), false).sheds(tight, true));
    assertEquals(List.of(disc(3, 1000)), choice.destinations(piece, tight, DriveChoice.Urge.SHED));
    assertEquals(tight, choice.targets(piece).getLast());
  }
}
