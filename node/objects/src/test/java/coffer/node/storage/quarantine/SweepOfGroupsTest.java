package coffer.node.storage.quarantine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.database.RemoteRows;
import coffer.node.index.log.Doubts;
import coffer.node.peer.partition.DirectoryBlobList;
import coffer.node.peer.partition.remote.Purpose;
import coffer.node.peer.partition.remote.RemoteBlobList;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.MemoryCluster.Node;
import coffer.stage.Reason;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The sweep of node 3, whose blobs are named by a group on nodes 0 and 1. */
final class SweepOfGroupsTest {
  private static final Duration GRACE = Duration.ofSeconds(20);
  private static final Duration PERIOD = Duration.ofMinutes(1);

  private final MemoryCluster cluster = new MemoryCluster(1, 4);
  private final Node self = cluster.node(3);
  @AutoClose private RemoteRows rows;
  private Quarantine quarantine;
  private Sweep sweep;

  /** The ways in which the answer of a replica can be missing or stale. */
  enum Fault {
    DOWN,
    KNOWN_TO_BE_SILENT,
    TIMEOUT,
    BUSY,
    STARTING,
    NO_REPLICA,
    BEHIND_OR_WITHOUT_LEADER,
    REFILLING,
    DIVERGED,
    ROLLED_BACK,
    EMPTY_ANSWER
  }

  @BeforeEach
  void open(@TempDir Path folder) {
    cluster.layOut("123", "", "");
    rows = new RemoteRows(cluster, 2, folder);
    quarantine =
        new Quarantine(
            self.disk,
            rows.listOf(self, Purpose.SWEEP),
            Optional.of(self),
            PERIOD,
            cluster.time.clock(),
            QuarantineList.EMPTY,
            _ -> {});
    sweep = Sweep.inCluster(quarantine, GRACE, () -> false);
  }

  private void set(Fault fault, Node node, boolean on) {
    var replica = rows.on(node);
    Runnable change =
        switch (fault) {
          case DOWN -> () -> node.down = on;
          case KNOWN_TO_BE_SILENT -> () -> node.down = node.silent = on;
          case TIMEOUT ->
              () -> {
                node.hangs = _ -> on;
                cluster.network.answered = (called, _) -> called.timeOut();
              };
          case BUSY -> () -> node.busy = _ -> on;
          case STARTING -> () -> node.starting = on;
          case NO_REPLICA -> () -> replica.gone = on;
          case BEHIND_OR_WITHOUT_LEADER -> () -> replica.stuck = on;
          case REFILLING -> () -> replica.refilling(on);
          case DIVERGED ->
              () -> replica.doubts = on ? new Doubts(Set.of("x"), Set.of(), false) : Doubts.NONE;
          case ROLLED_BACK ->
              () -> replica.doubts = on ? new Doubts(Set.of(), Set.of("x"), false) : Doubts.NONE;
          case EMPTY_ANSWER -> () -> replica.garbling = body -> on ? new byte[0] : body;
        };
    change.run();
  }

  private String store() {
    var blob = self.disk.newBlobId(OptionalLong.of(1));
    self.disk.blobs.put(blob, List.of(new byte[1]));
    return blob;
  }

  private void commit(String blob) {
    rows.commit(List.of(blob), 1);
  }

  private void sweepAfter(Duration pause) {
    cluster.pass(pause);
    sweep.request();
    sweep.run();
  }

  /** Returns blobs without a row that have entered the quarantine. */
  private List<String> quarantined(int count) {
    var blobs = Stream.generate(this::store).limit(count).toList();
    sweepAfter(GRACE);
    sweepAfter(GRACE);
    assertEquals(Set.copyOf(blobs), quarantine.list().entries().keySet());
    return blobs;
  }

  /** Has something happen once, right before a replica answers the next such question. */
  private void before(String question, Runnable event) {
    rows.beforeAnswer =
        name -> {
          if (name.equals(question)) {
            rows.beforeAnswer = _ -> {};
            event.run();
          }
        };
  }

  private void assertHeld(Collection<String> blobs) {
    assertEquals(Set.copyOf(blobs), self.disk.blobs.keySet());
  }

  @Test
  void onlyTheBlobThatTheGroupDeniesIsDeleted() {
    var live =
        Stream.generate(this::store).limit(20).collect(Collectors.toCollection(ArrayList::new));
    live.forEach(this::commit);
    rows.delete(live.getFirst());
    var unnamed = quarantined(2);
    live.add(unnamed.getFirst());
    before("scan", () -> commit(unnamed.getFirst()));
    sweepAfter(PERIOD);
    assertHeld(live);
  }

  /**
   * With each fault, a blob that is due gets a row which no replica has applied. The last of them
   * never gets one, and shows that the sweep has stopped.
   */
  @ParameterizedTest
  @EnumSource
  void faultOfAnyReplicaStopsTheSweep(Fault fault) {
    var blobs = quarantined(5);
    var revived = blobs.iterator();
    for (var node : cluster.objectsOn) {
      commit(revived.next());
      set(fault, node, true);
      if (fault == Fault.KNOWN_TO_BE_SILENT) {
        sweepAfter(PERIOD);
      } else {
        assertThrows(IllegalStateException.class, () -> sweepAfter(PERIOD));
      }
      assertHeld(blobs);
      set(fault, node, false);

      before(
          "scan",
          () -> {
            commit(revived.next());
            set(fault, node, true);
          });
      assertThrows(IllegalStateException.class, () -> sweepAfter(PERIOD));
      assertHeld(blobs);
      set(fault, node, false);
    }
    sweepAfter(PERIOD);
    assertHeld(blobs.subList(0, 4));
  }

  @Test
  void replicaThatRestartsWithOlderRowsIsNotBelieved() {
    var live = Stream.generate(this::store).limit(3).toList();
    live.forEach(this::commit);
    quarantined(1);
    for (var question : List.of("digests", "scan", "find")) {
      before(question, () -> cluster.objectsOn.forEach(node -> rows.on(node).restart()));
      var refusal = assertThrows(IllegalStateException.class, () -> sweepAfter(PERIOD));
      assertTrue(
          Reason.of(refusal).endsWith("it has restarted since its barrier"), Reason.of(refusal));
      assertEquals(1, quarantine.state().blobs());
      assertEquals(4, self.disk.blobs.size());
    }
    sweepAfter(PERIOD);
    assertHeld(live);
  }

  @Test
  void changeOfTheDirectoryStopsTheDeletion() {
    var blobs = quarantined(1);
    var both = cluster.objectsOn;
    var one = both.subList(0, 1);
    List<Node> none = List.of();
    for (var change : List.of(List.of(both, one), List.of(one, both), List.of(both, none))) {
      cluster.objectsOn = change.getFirst();
      before("scan", () -> cluster.objectsOn = change.getLast());
      var refusal = assertThrows(IllegalStateException.class, () -> sweepAfter(PERIOD));
      assertEquals(
          "the groups that may have blobs on this node have changed", refusal.getMessage());
      assertHeld(blobs);
    }
  }

  @Test
  void groupThatAppearsDuringTheScanOfTheOwnRowsStopsTheDeletion() {
    var holders = cluster.objectsOn;
    cluster.objectsOn = List.of();
    var own = new CountingBlobList(List::of);
    var list =
        new DirectoryBlobList(
            self,
            own,
            Set.of("region", "zone/zone0"),
            group ->
                new RemoteBlobList(
                    group, Purpose.SWEEP, self, cluster.network, cluster.time.clock()));
    quarantine = new Quarantine(self.disk, list, Optional.of(self), cluster.time.clock());
    sweep = Sweep.inCluster(quarantine, GRACE, () -> false);
    var blobs = quarantined(1);
    assertEquals(List.of(), rows.questions, "a node that has all rows asks nobody");

    own.afterScan = () -> cluster.objectsOn = holders;
    assertThrows(IllegalStateException.class, () -> sweepAfter(Quarantine.USUAL_PERIOD));
    assertHeld(blobs);
  }

  @Test
  void replicaOnAnUnknownNodeStopsTheSweepAndAGroupOfAnotherZoneDoesNot() {
    var blobs = quarantined(1);
    var map = cluster.map();
    Consumer<Scope> addGroup =
        scope -> {
          var groups = new ArrayList<>(map.directory().groups());
          groups.add(new GroupDirectory.Group("more", scope, Set.of("unknown")));
          cluster.stale.put(
              self,
              new ClusterMap(map.members(), map.out(), map.layouts(), new GroupDirectory(groups)));
        };
    addGroup.accept(MemoryCluster.REGION);
    sweepAfter(PERIOD);
    assertHeld(blobs);
    assertEquals(OptionalLong.empty(), quarantine.countUnnamedBefore(Instant.MAX));

    addGroup.accept(new Scope.Zone("elsewhere"));
    sweepAfter(PERIOD);
    assertHeld(List.of());
  }
}
