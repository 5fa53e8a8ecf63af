package coffer.node.storage.repair;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.MemoryCluster.Node;
import coffer.node.storage.rebuild.SampleBlob;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Failures, restarts and layouts in a seeded order, also in the middle of a node's confirmations.
 * Every layout here survives two nodes, so no work of the repair may leave a blob with less than
 * that, or than it had.
 */
final class SeededRepairTest {
  private static final int NODES = 7;
  private static final int SURVIVED = 2;
  private static final int STEPS = Integer.getInteger("repair.steps", 250);

  private final MemoryCluster cluster = new MemoryCluster(1, NODES);
  private final List<SampleBlob> blobs = new ArrayList<>();
  private final Set<Node> working = new HashSet<>();
  private Random random = new Random(0);

  /** For each blob, the number of nodes that it must still be able to lose. */
  private final Map<SampleBlob, Integer> owed = new HashMap<>();

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("repair.seeds", 3));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noDeletionCostsRedundancyAndAllEndsInPlace(int seed) {
    random = new Random(seed);
    changeLayout();
    IntStream.range(0, 8).forEach(at -> blobs.add(cluster.repair.store(140_000, at % 2 == 0)));
    blobs.forEach(blob -> owed.put(blob, SURVIVED));
    cluster.network.answered =
        (node, name) -> {
          while (name.equals("confirm") && working.size() < 3 && random.nextInt(3) == 0) {
            step(false);
          }
        };
    for (int step = 0; step < STEPS; step++) {
      step(true);
    }

    cluster.network.answered = (_, _) -> {};
    cluster.stale.clear();
    cluster.nodes.forEach(node -> node.down = false);
    cluster.pass(Duration.ofMinutes(10));
    cluster.repair.settle();
    cluster.repair.settle();
    blobs.forEach(cluster.repair::assertInPlace);
    assertTrue(
        cluster.nodes.stream()
            .anyMatch(node -> cluster.repair.healing(node).progress().deleted() > 0));
  }

  @Test
  void checkNoticesADeletionThatCostsRedundancy() {
    cluster.layOut("012", "2+2", "0123");
    var blob = cluster.repair.store(1000, false);
    owed.put(blob, SURVIVED);
    check();
    cluster.nodes.get(3).disk.blobs.clear();

    assertThrows(AssertionError.class, this::check);
  }

  /**
   * @param losses false during a confirmation, since a piece can be lost a moment after its node's
   *     word
   */
  private void step(boolean losses) {
    var node = cluster.nodes.get(random.nextInt(NODES));
    int choice = random.nextInt(40);
    if (choice == 0) {
      changeLayout();
    } else if (choice < 8) {
      cluster.stale.remove(node);
    } else if (choice < 10) {
      cluster.nodes.forEach(any -> any.down = any == node && choice == 8);
    } else if (choice == 10 && !working.contains(node)) {
      cluster.repair.restart(node);
    } else if (choice == 11 && losses && owed.values().stream().allMatch(nodes -> nodes > 0)) {
      node.disk.blobs.keySet().removeIf(piece -> (piece.hashCode() & 3) != 0);
      owed.replaceAll((blob, _) -> survives(blob));
    } else if (!node.down && working.add(node)) {
      cluster.repair.tickAfter(node, Duration.ofSeconds(random.nextInt(90)));
      working.remove(node);
    }
    check();
  }

  /** Some nodes learn of it later. */
  private void changeLayout() {
    if (cluster.layout.isPresent()) {
      cluster.nodes.stream()
          .filter(any -> random.nextBoolean())
          .forEach(node -> cluster.stale.putIfAbsent(node, cluster.map()));
    }
    var code = List.of("", "2+2", "2+2", "2+3", "2+3", "4+2").get(random.nextInt(6));
    cluster.layOut(someNodes(3), code, code.isEmpty() ? "" : someNodes(Code.parse(code).width()));
  }

  private String someNodes(int count) {
    var digits = new ArrayList<>(IntStream.range(0, NODES).mapToObj(String::valueOf).toList());
    Collections.shuffle(digits, random);
    return String.join("", digits.subList(0, count));
  }

  private void check() {
    owed.replaceAll(
        (blob, before) -> {
          int now = survives(blob);
          assertTrue(
              now >= before, () -> "survived " + before + " nodes: " + cluster.held(blob.id));
          return now;
        });
  }

  /** The number of any nodes that the blob can lose, up to {@link #SURVIVED}. */
  private int survives(SampleBlob blob) {
    var held = cluster.held(blob.id);
    var ids = cluster.nodes.stream().map(node -> node.member.nodeId()).toList();
    int survived = isReadable(held, "", "") ? SURVIVED : -1;
    for (var one : ids) {
      for (var other : ids) {
        if (one.compareTo(other) <= 0 && !isReadable(held, one, other)) {
          survived = Math.min(survived, one.equals(other) ? 0 : 1);
        }
      }
    }
    return survived;
  }

  private static boolean isReadable(Set<Slot> held, String lost, String alsoLost) {
    var shards = new HashMap<Code, Set<Integer>>();
    for (var slot : held) {
      if (!slot.nodeId().equals(lost) && !slot.nodeId().equals(alsoLost)) {
        if (!(slot.piece() instanceof PieceId.Shard(var _, var code, int number))) {
          return true;
        }
        shards.computeIfAbsent(code, _ -> new HashSet<>()).add(number);
      }
    }
    return shards.entrySet().stream()
        .anyMatch(code -> code.getValue().size() >= code.getKey().data());
  }
}
