package coffer.node.storage.rebuild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests of the decisions what to build and what to delete. Nodes are letters. */
final class PlanTest {
  private static final SampleBlob BLOB = new SampleBlob(1, 1);
  private static final List<Slot> SLOTS = shards("5+4", "aaabbbccc");
  private static final List<PieceId> OWN = SLOTS.subList(0, 3).stream().map(Slot::piece).toList();

  private final Map<String, Integer> drives = new HashMap<>(Map.of("a", 3, "b", 3, "c", 3, "d", 3));
  private String copySlots = "abc";
  private int vacancies = 3;

  /** A dash stands for no shard. */
  private static List<Slot> shards(String code, String nodes) {
    return IntStream.range(0, nodes.length())
        .filter(at -> nodes.charAt(at) != '-')
        .mapToObj(at -> new Slot(BLOB.shard(code, at), nodes.substring(at, at + 1)))
        .toList();
  }

  private static List<Slot> copies(String nodes) {
    return nodes
        .chars()
        .mapToObj(node -> new Slot(BLOB.copy(0), Character.toString(node)))
        .toList();
  }

  private Plan plan(List<Slot> held) {
    return Plan.of(
        new Plan.Facts("a", OWN, SLOTS, copies(copySlots), new Stock(held)),
        new Plan.Room(node -> drives.getOrDefault(node, 0), piece -> vacancies));
  }

  @Test
  void spareCountsDistinctShardsOfOneCode() {
    var twice =
        Stream.concat(shards("4+2", "abc").stream(), shards("4+2", "def").stream()).toList();
    var mixed =
        Stream.concat(shards("4+2", "abc").stream(), shards("4+3", "---def").stream()).toList();

    assertEquals(-1, new Stock(twice).spare());
    assertEquals(-1, new Stock(mixed).spare());
    assertEquals(1, new Stock(shards("4+2", "aab-cd")).spare());
    assertEquals(2, new Stock(copies("abc")).spare());
  }

  @Test
  void onlyPiecesWithADriveAreBuilt() {
    vacancies = 2;
    drives.put("a", 2);
    assertEquals(
        new Plan(OWN.subList(0, 2), OWN.subList(2, 3), List.of()),
        plan(shards("5+4", "---bbbccc")));
    vacancies = 0;
    drives.put("a", 1);
    assertEquals(OWN.subList(1, 2), plan(shards("5+4", "-a-bbbccc")).build(), "it is damaged");
  }

  @Test
  void pieceDoesNotWaitForADriveThatAMovingSiblingBars() {
    vacancies = 0;
    var facts =
        new Plan.Facts(
            "a", OWN.subList(2, 3), SLOTS, copies("abc"), new Stock(shards("5+4", "aa-bbbccc")));
    var room = new Plan.Room(drives::get, piece -> vacancies);
    assertEquals(new Plan(OWN.subList(2, 3), List.of(), List.of()), Plan.of(facts, room));
    drives.put("a", 2);
    assertEquals(new Plan(List.of(), OWN.subList(2, 3), List.of()), Plan.of(facts, room));
  }

  @Test
  void piecesOnReadOnlyDrivesAreCopiedAsFarAsOtherDrivesAreFree() {
    var stock = new Stock(shards("5+4", "aaa"));
    var facts = new Plan.Facts("a", OWN, SLOTS, copies("abc"), stock, Set.copyOf(OWN));
    assertEquals(
        new Plan(OWN.subList(0, 1), OWN.subList(1, 3), List.of()),
        Plan.of(facts, new Plan.Room(_ -> 1, _ -> 1)));
  }

  @Test
  void remainsOfALostBlobMove() {
    assertEquals(
        new Plan(OWN.subList(0, 1), List.of(), OWN.subList(1, 3)), plan(shards("5+4", "d--bb")));
  }

  @Test
  void conversionWaitsUntilEverySlotHasADrive() {
    assertEquals(OWN, plan(copies("abc")).build());
    drives.put("c", 2);
    assertEquals(new Plan(List.of(), OWN, List.of()), plan(copies("abc")));
    assertEquals(List.of(), plan(shards("2+1", "abc")).build());
    assertEquals(OWN, plan(shards("2+1", "ab")).build(), "it has nothing to spare");
    assertEquals(OWN, plan(shards("5+4", "---bbbcc")).build(), "it is no conversion");
  }

  @Test
  void blobThatWaitsRegainsItsCopies() {
    drives.remove("c");
    assertEquals(List.of(), plan(copies("bd")).build());
    assertEquals(new Plan(List.of(BLOB.copy(0)), OWN, List.of()), plan(copies("b")));
    assertEquals(List.of(), plan(copies("a")).build(), "b fetches its own");
    copySlots = "adc";
    assertEquals(OWN, plan(copies("a")).build(), "d never looks");
  }

  @Test
  void pieceOutsideItsSlotConfirmsNothing() {
    var slots = List.of(new Slot(BLOB.copy(0), "a"));
    var more = List.of(slots.getFirst(), new Slot(BLOB.copy(0), "b"));
    assertThrows(IllegalArgumentException.class, () -> mayGo(BLOB.copy(0), slots, more, List.of()));
  }

  private static boolean mayGo(
      PieceId piece, List<Slot> slots, List<Slot> confirmed, List<Slot> more) {
    var stock = new Stock(Stream.concat(confirmed.stream(), more.stream()).toList());
    return Surplus.mayGo(piece, slots, Set.copyOf(confirmed), stock);
  }

  @Test
  void otherFormsGoOnlyWhenAllSlotsAreConfirmed() {
    for (var piece : List.of(BLOB.copy(0), BLOB.shard("4+2", 0))) {
      assertTrue(mayGo(piece, SLOTS, SLOTS, List.of()));
      assertFalse(mayGo(piece, SLOTS, shards("5+4", "aaabbbcc"), List.of()));
      assertFalse(mayGo(piece, List.of(), List.of(), List.of()));
    }
    assertFalse(mayGo(BLOB.copy(0), copies("abc"), copies("ab"), List.of()));
  }

  @Test
  void movedShardGoesBesideOneEmptySlotIfNoOtherIsOnItsWay() {
    var moved = OWN.getFirst();
    assertTrue(mayGo(moved, SLOTS, shards("5+4", "aaabbbcc"), shards("5+4", "d")));
    assertFalse(mayGo(moved, SLOTS, shards("5+4", "aaabbbcc"), shards("5+4", "d-------a")));
    assertFalse(mayGo(moved, SLOTS, shards("5+4", "aaabbbc"), List.of()));
    assertFalse(mayGo(moved, SLOTS, shards("5+4", "-aabbbccc"), List.of()));
    assertFalse(
        mayGo(BLOB.shard("4+2", 0), shards("4+2", "abcdef"), shards("4+2", "abcde"), List.of()));
  }

  @Test
  void shardOfAnEarlierLayoutSharesNoDriveWithItsSiblings() {
    var held = new Stock(shards("2+1", "-aa"));
    var wanted = copies("a");
    assertEquals(
        Set.of(),
        new Plan.Facts("a", List.of(BLOB.shard("2+1", 0)), wanted, wanted, held).surplus());
    assertEquals(
        2, new Plan.Facts("a", List.of(BLOB.copy(0)), wanted, wanted, held).surplus().size());
  }
}
