package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.report.Activity;
import coffer.node.cluster.report.Background;
import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.report.NodeProgress;
import coffer.node.cluster.report.PeerView;
import coffer.node.cluster.report.PeerView.Link;
import coffer.node.cluster.report.PeerView.LinkFault;
import coffer.node.cluster.report.PeerView.Port;
import coffer.node.cluster.report.Recency;
import coffer.node.cluster.report.Reports;
import coffer.node.cluster.tolerance.CanFail;
import coffer.node.cluster.tolerance.Safeguards;
import coffer.node.config.StartException;
import coffer.node.folder.mirror.MirrorStatus;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Margin;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.SlotTable;
import coffer.node.peer.placement.Tolerance;
import coffer.node.peer.route.WireJson;
import coffer.node.storage.drive.DriveStatus.State;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class CanFailTest {
  private static final Tolerance ONE = new Tolerance(1, 1, 1);
  private static final List<String> OK = List.of();

  private final ReportingNodes cluster = new ReportingNodes();
  private int piecesOnFirstDrive = 1;

  CanFailTest() {
    SlotTable.Entries inTurn = (_, slot) -> ReportingNodes.IDS.get(slot % 3);
    cluster.layouts.put(
        new Scope.Region(),
        new Layout(
            1,
            SlotTable.of(3, inTurn),
            Optional.of(new Layout.Shards(new Code(5, 4), SlotTable.of(9, inTurn)))));
    ReportingNodes.IDS.forEach(id -> drives(id, State.SERVING, State.SERVING, State.SERVING));
  }

  @Test
  void twoDrivesAreNotPromisedSinceBothMayBeDataFolders() {
    assertEquals(ONE, figure().now());
    assertEquals(ONE, figure().target());
    assertEquals(OK, check().node("b"));
    assertEquals(OK, check().zone("zb"));
    assertEquals(OK, check().drive("data", Optional.of("b")));
    assertEquals(5 * 59 * TestDrives.GIB, figure().scopes().getFirst().freeBytes());
  }

  @Test
  void withoutAQuorumForShardsTheRoomIsThatForCopies() {
    ReportingNodes.IDS.forEach(id -> drives(id, State.SERVING, State.MISSING, State.MISSING));
    assertEquals(59 * TestDrives.GIB, figure().scopes().getFirst().freeBytes());
  }

  @Test
  void withAFullDriveAmongThoseThatTheCodeNeedsTheRoomIsThatForCopies() {
    drives("b", State.SERVING, State.SERVING, State.FULL);
    assertEquals(2 * 59, figure().scopes().getFirst().freeBytes() / TestDrives.GIB);
  }

  @Test
  void withANodeDownOnlyAFurtherDriveMayStop() {
    cluster.node("c").down = true;
    assertNull(figure().now());
    assertEquals(
        List.of("the blobs have not all been counted yet"),
        check().drive("/mnt/1", Optional.of("b")));

    counted(Map.of("a", 3, "b", 3));
    assertEquals(Tolerance.NONE, figure().now());
    assertEquals(ONE, figure().target());
    assertEquals(List.of("the index would have no quorum"), check().node("b"));
    assertEquals(check().node("b"), check().drive("data", Optional.of("b")));
    assertEquals(OK, check().drive("/mnt/1", Optional.of("b")));
    assertEquals(OK, check().node("c"));

    counted(Map.of("a", 2, "b", 3));
    assertEquals(List.of("objects could not be read"), check().drive("/mnt/1", Optional.of("b")));
  }

  @Test
  void whileANodeIsRefilledOnlyThatOneMayStop() {
    cluster.node("c").missing = 3;
    counted(Map.of("a", 3, "b", 3));
    assertEquals(Tolerance.NONE, figure().now());
    assertEquals("some objects have too few copies or shards", figure().limit());
    assertEquals(List.of("objects could not be read"), check().zone("za"));
    assertEquals(OK, check().node("c"));
  }

  @Test
  void fiveVotersSurviveTwoLossesIfTheLayoutDoes() {
    var five = fiveNodes(new Code(3, 2));
    var two = new Tolerance(2, 2, 2);
    assertEquals(two, figureOf(five).now());
    assertEquals(two, figureOf(five).target());

    five.voters = ReportingNodes.IDS;
    assertEquals(ONE, figureOf(five).now());
    assertEquals(two, figureOf(five).target());
    assertEquals("the index has too few voters to spare", figureOf(five).limit());

    assertEquals(ONE, figureOf(fiveNodes(new Code(4, 1))).target());
  }

  @Test
  void onlyOneLossIsPromisedWhileANewBlobMayLackAPiece() {
    List<Consumer<ReportingNodes>> doubts =
        List.of(
            five -> five.node("e").shortScopes = List.of("region"),
            five -> five.recency = new Recency(Set.of(), Set.of("e"), Set.of(), Set.of()),
            five ->
                five.node("e").progress =
                    new NodeProgress(false, false, false, List.of("region"), null, null));
    for (var doubt : doubts) {
      var five = fiveNodes(new Code(3, 2));
      doubt.accept(five);
      assertEquals(ONE, figureOf(five).now());
      assertEquals(
          Optional.of(Margin.atMost(1)), new BlobHealth(five.reports()).margin(new Scope.Region()));
    }
  }

  @Test
  void thirdOfFiveVotersMayNotStop() {
    var five = fiveNodes(new Code(3, 2));
    five.node("e").applied = 1;
    assertEquals(OK, new StopCheck(five.status(), true).node("b"));
    five.node("d").applied = 1;
    assertEquals(
        List.of("the index would have no quorum"), new StopCheck(five.status(), true).node("b"));
  }

  private static ReportingNodes fiveNodes(Code code) {
    var ids = List.of("a", "b", "c", "d", "e");
    var five = new ReportingNodes(ids);
    SlotTable.Entries inTurn = (_, slot) -> ids.get(slot);
    five.layouts.put(
        new Scope.Region(),
        new Layout(
            1,
            SlotTable.of(3, inTurn),
            Optional.of(new Layout.Shards(code, SlotTable.of(5, inTurn)))));
    return five;
  }

  @Test
  void textSaysWhenNoFailureIsTolerated() {
    var now = Tolerance.NONE;
    var target = new Tolerance(0, 1, 2);
    var vital = new CanFail.Vital(Map.of(), Map.of(), Map.of(), Map.of());
    var region = new CanFail.OfScope("region", true, now, target, "a node is down", null, vital);
    assertEquals(
        "  fault tolerance: none (target: 1 node, or 2 drives), because a node is down\n",
        StatusText.tolerance(CanFail.of(List.of(region))));
  }

  private static CanFail figureOf(ReportingNodes nodes) {
    return nodes.status().canFail();
  }

  /** Tries all 4,096 sets of broken links between three nodes: each direction of each port. */
  @Test
  void nodeMayStopExactlyIfTheOtherTwoReachEachOther() {
    for (int cuts = 0; cuts < 1 << 12; cuts++) {
      var stoppable = new HashSet<>(ReportingNodes.IDS);
      int bit = 0;
      for (var from : ReportingNodes.IDS) {
        var faults = new ArrayList<LinkFault>();
        for (var to : ReportingNodes.IDS.stream().filter(id -> !id.equals(from)).toList()) {
          for (var port : Port.values()) {
            if ((cuts >> bit++ & 1) == 1) {
              faults.add(new LinkFault(new Link(to, port), true));
              stoppable.retainAll(Set.of(from, to));
            }
          }
        }
        view(from, faults, false);
      }
      var status = cluster.status();
      assertEquals(cuts == 0, status.healthy());
      assertEquals(cuts == 0 ? ONE : Tolerance.NONE, status.canFail().now());
      var check = new StopCheck(status, true);
      for (var id : ReportingNodes.IDS) {
        assertEquals(stoppable.contains(id), check.node(id).isEmpty());
        assertEquals(stoppable.contains(id), check.zone("z" + id).isEmpty());
      }
    }
  }

  @Test
  void brokenLinkForbidsAStopAtOnceAndBecomesAConditionIfItLasts() {
    var link = new Link("c", Port.RAFT);
    view("b", List.of(new LinkFault(link, false)), false);
    assertEquals(List.of("zb/b cannot reach port 2 of zc/c"), check().node("a"));
    assertEquals(check().node("a"), check().drive("/mnt/1", Optional.of("a")));
    assertEquals(List.of(), cluster.conditions());

    view("b", List.of(new LinkFault(link, true)), false);
    assertEquals(List.of("LINKS_BROKEN 1"), cluster.conditions());
    cluster.node("c").down = true;
    assertFalse(cluster.conditions().contains("LINKS_BROKEN 1"));
  }

  @Test
  void nodeThatOnlySeemsDownMayNotStop() {
    cluster.node("c").down = true;
    view("b", List.of(), false);
    assertEquals(
        List.of("zc/c does not answer the node that was asked, but others hear from it"),
        check().node("c"));
    assertEquals(check().node("c"), check().zone("zc"));
    cluster.node("b").unheard = List.of("c");
    assertEquals(OK, check().node("c"));

    cluster.node("b").down = true;
    cluster.node("a").leader = "";
    assertTrue(check().node("c").getFirst().endsWith("may be cut off"));
  }

  @Test
  void drainingNodeDoesNotCountAsRunning() {
    view("c", List.of(), true);
    assertEquals(Tolerance.NONE, figure().now());
    assertEquals(List.of("zc/c is about to stop"), check().node("b"));
    assertEquals(OK, check().node("c"));
    assertEquals(List.of("NODES_STOPPING 1"), cluster.conditions());
  }

  @Test
  void driveWithTwoShardsOfABlobCountsTwice() {
    cluster.node("c").down = true;
    counted(Map.of("a", 3, "b", 3));
    var drives = new ArrayList<>(cluster.node("b").drives);
    drives.set(1, DriveReport.of(TestDrives.drive(1, State.SERVING), 2));
    cluster.node("b").drives = drives;
    assertEquals(
        List.of("objects could not be read, since a drive holds several pieces of one object"),
        check().drive("/mnt/1", Optional.of("b")));
    assertEquals(OK, check().drive("/mnt/2", Optional.of("b")));
  }

  @Test
  void standaloneNodeCountsEachShardOfACrowdedDrive() {
    piecesOnFirstDrive = 2;
    assertEquals(1, alone("abcdef", 2, 3, false));
    piecesOnFirstDrive = 3;
    assertEquals(0, alone("abcdef", 2, 3, false));
  }

  private void view(String node, List<LinkFault> faults, boolean stopping) {
    cluster.node(node).peerView = Optional.of(new PeerView(faults, stopping, null));
  }

  @Test
  void voterThatLagsIsNoSpare() {
    cluster.node("c").applied = 1;
    assertEquals(Tolerance.NONE, figure().now());
    assertEquals(List.of("the index would have no quorum"), check().node("b"));
    assertEquals(OK, check().node("c"));
  }

  @Test
  void voterWithoutItsDataFolderIsNoSpare() {
    drives("c", State.EMPTY, State.SERVING, State.SERVING);
    assertEquals(Tolerance.NONE, figure().now());
    assertEquals(List.of("the index would have no quorum"), check().node("b"));
    assertEquals(OK, check().node("c"));
  }

  @Test
  void voterWithoutAFreeByteIsNoSpare() {
    var drives = new ArrayList<>(cluster.node("c").drives);
    drives.set(
        0,
        new DriveReport(
            "0", "data", "full", false, false, false, 1 << 30, 0, 0, 0, 0, null, false, 1, null));
    cluster.node("c").drives = drives;
    assertEquals(Tolerance.NONE, figure().now());
    assertEquals("the index has no voter to spare", figure().limit());
  }

  @Test
  void directoryBucketsNeedTheOnlyNodeOfTheirZone() {
    cluster.emptyGroups.remove("zone/zb");
    assertEquals(new Tolerance(1, 0, 0), figure().now());
    assertEquals(figure().target(), figure().now());
    assertEquals(
        List.of("for the directory buckets of zb, the index would have no quorum"),
        check().node("b"));
    assertEquals(OK, new StopCheck(cluster.status(), false).node("b"));
    assertEquals(OK, check().node("a"));
  }

  @Test
  void stopMustLeaveEnoughNodesForWrites() {
    cluster.node("c").full = true;
    assertEquals(List.of("new objects would be refused"), check().node("a"));
    cluster.node("c").full = false;
    cluster.safeguards = Safeguards.ofCluster(2);
    assertEquals(List.of("new objects would be refused"), check().node("a"));
    assertEquals(List.of(), cluster.conditions());
    cluster.node("c").down = true;
    assertTrue(cluster.conditions().contains("BELOW_MIN_REDUNDANCY 1"));
  }

  @Test
  void repairIsPromisedOnlyWhereADriveIsLeftForIt() {
    cluster.node("c").missing = 3;
    counted(Map.of("a", 3, "b", 3, "c", 2));
    assertTrue(advice().contains("automatically"), advice());
    drives("c", State.SERVING, State.SERVING, State.MISSING);
    assertTrue(advice().startsWith("Repair cannot finish on zc/c"), advice());
    assertTrue(advice().endsWith("Bring back or replace /mnt/2 on zc/c."), advice());
    drives("c", State.SERVING, State.SERVING, State.FULL);
    assertTrue(advice().endsWith("Add drives, or free space."), advice());
  }

  @Test
  void unknownNamesAreRefused() {
    assertThrows(StartException.class, () -> check().node("x"));
    assertThrows(StartException.class, () -> check().zone("x"));
    assertThrows(StartException.class, () -> check().drive("/mnt/9", Optional.empty()));
    assertThrows(StartException.class, () -> check().drive("/mnt/1", Optional.empty()));
  }

  @Test
  void standaloneNodeIsLimitedByMirrorsRosterKeyAndFileSystems() {
    assertEquals(2, alone("abcdef", 2, 3, false));
    assertEquals(1, alone("abcdef", 1, 3, false));
    assertEquals(1, alone("abcdef", 2, 1, false));
    assertEquals(0, alone("abcdef", 2, 3, true));
    assertEquals(1, alone("aabcde", 2, 3, false));
    assertEquals(0, alone("aaaaaa", 2, 3, false));
  }

  /** The drives that can fail of six, given a letter for the file system of each. */
  private int alone(String fileSystems, int mirrors, int byRoster, boolean keyOnDrive) {
    cluster.layouts.put(new Scope.Region(), Layout.alone(1, "a", 3, Optional.of(new Code(4, 2))));
    cluster.node("a").drives =
        IntStream.range(0, 6)
            .mapToObj(
                at ->
                    DriveReport.of(
                        TestDrives.drive(
                            at, State.SERVING, "", 1, fileSystems.substring(at, at + 1)),
                        at == 0 ? piecesOnFirstDrive : 1))
            .toList();
    var map = new ClusterMap(cluster.map().members().subList(0, 1), Set.of(), cluster.layouts);
    var mirrored =
        new MirrorStatus(
            false, true, 2, Collections.nCopies(mirrors, Path.of("mirror")), byRoster, false);
    var figure =
        ClusterStatus.of(
                new Reports(map, cluster.reports().byNode(), cluster.emptyGroups),
                StoreFacts.of("c1", new Safeguards(0, Optional.of(mirrored), keyOnDrive)),
                ServiceFacts.NONE)
            .canFail();
    assertEquals(new Tolerance(0, 0, 2), figure.target());
    return figure.now().drives();
  }

  private void drives(String node, State... states) {
    cluster.node(node).drives =
        IntStream.range(0, states.length)
            .mapToObj(at -> DriveReport.of(TestDrives.drive(at, states[at])))
            .toList();
  }

  /** A count that found one degraded blob, with so many shards on each node. */
  private void counted(Map<String, Integer> shards) {
    cluster.margin = Margin.of(shards, 5, node -> "z" + node);
    cluster.counted(1, 0, 0, Map.of("c", 3L));
  }

  private String advice() {
    return cluster.status().conditions().stream()
        .filter(one -> one.name().equals("BLOBS_DEGRADED"))
        .findAny()
        .orElseThrow()
        .next();
  }

  private CanFail figure() {
    return cluster.status().canFail();
  }

  /** Of the status as a command gets it. */
  private StopCheck check() {
    return new StopCheck(
        WireJson.parse(
            WireJson.text(cluster.status()).getBytes(StandardCharsets.UTF_8), ClusterStatus.class),
        true);
  }

  @Test
  void repairThatCannotFinishShowsNoTimeLeft() {
    cluster.node("c").missing = 3;
    cluster.node("c").background =
        new Background(List.of(new Activity("repair", 18, 40L, null, null)), false);
    counted(Map.of("a", 3, "b", 3, "c", 2));
    assertTrue(StatusPage.text(cluster.status()).contains("repair: 18 %, about 40 s left\n"));
    drives("c", State.SERVING, State.SERVING, State.MISSING);
    assertTrue(StatusPage.text(cluster.status()).contains("repair: 18 %\n"));
  }
}
