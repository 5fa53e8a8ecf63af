package coffer.node.peer.partition.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.database.RemoteRows;
import coffer.node.peer.partition.Differences;
import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.partition.Share;
import coffer.node.peer.placement.GroupDirectory.Group;
import coffer.node.peer.placement.Partitions;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.MemoryCluster.Node;
import coffer.stage.Reason;
import coffer.stage.StageFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The list of node 2, for a group on nodes 0 and 1. */
final class RemoteBlobListTest {
  private static final Duration OLD = Duration.ofHours(1);

  private final MemoryCluster cluster = new MemoryCluster(1, 3).coded("2+1");
  private final Node reader = cluster.node(2);
  @AutoClose private RemoteRows rows;

  @BeforeEach
  void open(@TempDir Path folder) {
    rows = new RemoteRows(cluster, 2, folder);
  }

  /** Commits blobs of both kinds in partition 5. */
  private List<String> commit(int count, Duration age) {
    var ids = IntStream.range(0, count).mapToObj(at -> rows.id(5, at % 2 == 0, age)).toList();
    rows.commit(ids, 100);
    return ids;
  }

  private void onAll(Consumer<RemoteRows.Replica> change) {
    cluster.objectsOn.forEach(node -> change.accept(rows.on(node)));
  }

  /** Node 0 compares its own rows with the answers of node 1. */
  private ListComparison comparison() {
    var other =
        new Group(MemoryCluster.OBJECTS, MemoryCluster.REGION, Set.of(cluster.node(1).id()));
    var own = rows.on(cluster.node(0));
    return new ListComparison(
        own.local(),
        own::applied,
        new RemoteBlobList(other, Purpose.REPAIR, reader, cluster.network, cluster.time.clock()),
        Share.of(reader));
  }

  @Test
  void remoteAnswersAreThoseOfTheOwnRows() {
    rows.delete(commit(600, OLD).getFirst());
    commit(70, Duration.ZERO);
    assertEquals(new ListComparison.Result(true, List.of()), comparison().compare());
    assertEquals(3, Collections.frequency(rows.questions, "scan"), "a call for each step");

    rows.beforeAnswer = _ -> rows.commit(List.of(rows.id(6, true, OLD)), 100);
    assertEquals(new ListComparison.Result(false, List.of()), comparison().compare());
  }

  @Test
  void comparisonFindsAReplicaThatAnswersWithoutCatchingUp() {
    var changed = commit(1, OLD).getFirst();
    comparison().compare();
    rows.on(cluster.node(1)).skipsBarriers = true;
    rows.delete(changed);
    assertEquals(
        List.of("another answer to find", "another answer to pages"),
        comparison().compare().disagreements());

    var missed = commit(1, OLD).getFirst();
    rows.beforeAnswer = _ -> rows.commit(List.of(), 0);
    assertEquals(
        Stream.of("pages", "find", "scan")
            .map(name -> "the answer to " + name + " lacks " + missed)
            .toList(),
        comparison().compare().disagreements());
  }

  @Test
  void noQuestionTakesAMalformedAnswerOrRowsThatAreBeingReplaced() {
    var blob = commit(3, Duration.ZERO).getFirst();
    var list = rows.listOf(reader, Purpose.REPAIR);
    List<Executable> questions =
        List.of(
            list::catchUp,
            list::digests,
            () -> list.cut(Share.of(reader), 5, list.horizon().orElseThrow()),
            () -> list.page(5, Optional.empty(), 10),
            () -> list.find(blob),
            () -> list.namedByRows(Set.of(blob)));
    List<Consumer<RemoteRows.Replica>> faults =
        List.of(
            replica -> replica.garbling = _ -> new byte[0],
            replica -> replica.garbling = body -> Arrays.copyOf(body, body.length - 1),
            replica -> replica.garbling = body -> Arrays.copyOf(body, body.length + 1),
            replica -> replica.refilling(true));
    for (var fault : faults) {
      for (var question : questions) {
        list.catchUp();
        onAll(fault);
        assertThrows(IllegalStateException.class, question);
        assertFalse(list.complete());
        onAll(replica -> replica.garbling = UnaryOperator.identity());
        onAll(replica -> replica.refilling(false));
        cluster.pass(ReplicaCalls.PAUSE);
        assertTrue(list.complete());
      }
    }
  }

  @Test
  void replicaThatTakesOverOrHasRestartedCatchesUpFirst() {
    var blob = commit(1, OLD).getFirst();
    var list = rows.listOf(reader, Purpose.REPAIR);
    list.catchUp();
    for (var node : cluster.objectsOn) {
      node.down = true;
      assertTrue(list.find(blob).isPresent());
      node.down = false;
    }
    cluster.node(1).down = true;
    rows.on(cluster.node(0)).restart();
    assertTrue(list.find(blob).isPresent());

    rows.on(cluster.node(0)).restart();
    rows.on(cluster.node(0)).stuck = true;
    assertThrows(IllegalStateException.class, () -> list.find(blob));
  }

  @Test
  void blobsAreLookedUpInBatches() {
    var blob = commit(1, OLD).getFirst();
    var sought = new ArrayList<>(Collections.nCopies(ListCodec.ENTRIES_MAX, rows.id(5, true, OLD)));
    sought.add(blob);
    assertEquals(
        List.of(new ListedBlob(MemoryCluster.REGION, blob, 100, false)),
        rows.listOf(reader, Purpose.REPAIR).findAll(sought));
    assertEquals(List.of("barrier", "find", "find"), rows.questions);
  }

  @Test
  void questionsBeyondTheLimitsAreRefused() {
    var list = rows.listOf(reader, Purpose.SWEEP);
    assertEquals(
        "a number outside 0 to 2048",
        refusal(() -> list.page(0, Optional.empty(), ListCodec.ENTRIES_MAX + 1)));
    assertEquals(
        "a number outside 0 to 4095",
        refusal(() -> list.page(Partitions.COUNT, Optional.empty(), 1)));

    cluster.layout = Optional.empty();
    assertEquals(
        "the blobs of objects have no layout yet",
        assertThrows(IllegalStateException.class, () -> list.digests(Share.of(reader)))
            .getMessage());
  }

  private static String refusal(Executable question) {
    return Reason.of(
        StageFailure.cause(
            Objects.requireNonNull(
                assertThrows(IllegalStateException.class, question).getCause())));
  }

  @Test
  void busyPartitionIsComparedWithoutItsOlderBlobs() {
    var share = Share.of(reader);
    Function<String, String> piece =
        blob -> share.pieces(MemoryCluster.REGION, blob).getFirst().text();
    Consumer<String> store = blob -> reader.disk.blobs.put(piece.apply(blob), List.of(new byte[1]));
    var old = commit(1100, OLD);
    var fresh = commit(80, Duration.ZERO);
    old.stream().skip(1).forEach(store);
    fresh.stream().skip(2).forEach(store);
    var uncommitted = List.of(rows.id(5, true, Duration.ZERO), rows.id(5, false, Duration.ZERO));
    uncommitted.forEach(store);
    var list = rows.listOf(reader, Purpose.REPAIR);
    var own = rows.on(cluster.node(0)).local();

    var found = Differences.of(list, reader.disk.catalogue(), share).in(5);
    assertEquals(5, found.size());
    assertEquals(Differences.of(own, reader.disk.catalogue(), share).in(5), found);
    assertFalse(rows.questions.contains("page"));

    reader.disk.blobs.remove(piece.apply(old.getLast()));
    found = Differences.of(list, reader.disk.catalogue(), share).in(5);
    assertEquals(6, found.size());
    assertEquals(Differences.of(own, reader.disk.catalogue(), share).in(5), found);
  }
}
