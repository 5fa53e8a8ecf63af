package coffer.node.cluster.status;

import static coffer.node.cluster.status.TestDrives.GIB;
import static coffer.node.cluster.status.TestDrives.drive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.report.DiskRoom;
import coffer.node.cluster.report.DriveReport;
import coffer.node.peer.route.WireJson;
import coffer.node.storage.drive.DriveStatus;
import coffer.node.storage.drive.DriveStatus.State;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class DriveConditionsTest {
  private final ReportingNodes cluster = new ReportingNodes();

  private void give(DriveStatus... drives) {
    cluster.node("b").drives = Stream.of(drives).map(DriveReport::of).toList();
  }

  @ParameterizedTest
  @EnumSource(State.class)
  void onlyADriveOutOfServiceMakesTheStoreUnhealthy(State state) {
    give(drive(0, State.SERVING), drive(1, state));
    var expected =
        switch (state) {
          case SERVING, DRAINED -> List.of();
          case FULL -> List.of("DRIVES_FULL 1");
          case DRAINING -> List.of("DRIVES_DRAINING 1");
          case MISSING, EMPTY, FOREIGN, READ_ONLY, HUNG, FAILING ->
              List.of("DRIVES_OUT_OF_SERVICE 1");
        };
    assertEquals(expected, cluster.conditions());
    assertEquals(!state.isFault(), cluster.status().healthy());
  }

  @Test
  void theSummaryNamesTheFirstDrives() {
    give(drive(0, State.EMPTY), drive(1, State.READ_ONLY));
    assertEquals(
        "Out of service: the data folder on zb/b (empty), /mnt/1 on zb/b (read-only).",
        cluster.status().conditions().getFirst().summary());
    give(IntStream.range(0, 8).mapToObj(n -> drive(n, State.HUNG)).toArray(DriveStatus[]::new));
    assertTrue(cluster.status().conditions().getFirst().summary().endsWith("(hung) and 3 more."));
  }

  @Test
  void aStuckDrainIsAWarning() {
    give(drive(0, State.SERVING), drive(1, State.DRAINING, "not converted yet", 5, ""));
    assertEquals(List.of("DRIVES_DRAINING 1"), cluster.conditions());
    give(drive(0, State.SERVING), drive(1, State.DRAINING, TestDrives.LASTING, 5, ""));
    assertEquals(List.of("DRAIN_STUCK 1"), cluster.conditions());
    assertFalse(cluster.status().healthy());
  }

  @Test
  void drivesOfANodeOnOneFileSystemArePointedOut() {
    give(
        drive(0, State.SERVING),
        drive(1, State.SERVING, "", 5, "fs0"),
        drive(2, State.SERVING),
        drive(3, State.DRAINED, "", 0, "fs2"),
        drive(4, State.SERVING, "", 5, ""),
        drive(5, State.SERVING, "", 5, ""));
    cluster.node("c").drives = List.of(DriveReport.of(drive(2, State.SERVING)));
    assertEquals(List.of("DRIVES_SHARE_FILE_SYSTEM 2"), cluster.conditions());
    assertEquals(
        "Drives on one file system fill up and fail together: the data folder on zb/b, /mnt/1 on"
            + " zb/b.",
        cluster.status().conditions().getFirst().summary());
    assertTrue(cluster.status().healthy());
  }

  @Test
  void aFullNodeIsReportedOnce() {
    give(drive(0, State.FULL));
    cluster.node("b").full = true;
    assertEquals(List.of("DISK_FULL 1"), cluster.conditions());
  }

  @Test
  void textShowsDrivesOnlyOfNodesWithSeveral() {
    give(drive(0, State.SERVING));
    assertFalse(StatusPage.text(cluster.status()).contains("    drive "));
    give(drive(0, State.SERVING), drive(1, State.MISSING), drive(2, State.DRAINING));
    var text = StatusPage.text(cluster.status());
    assertTrue(
        text.contains(
            """
                drive d0000000 serving   data, 60 GiB free of 100 GiB
                drive d0000001 missing   /mnt/1
                drive d0000002 draining  /mnt/2, 1.2 GiB to move
            """),
        text);
  }

  @Test
  void jsonHidesThePathOfTheDataFolderAndTheTextOfErrors() {
    give(drive(0, State.FAILING, "/mnt/0/chunks: I/O error", 1, ""), drive(1, State.SERVING));
    var json = WireJson.text(cluster.status());
    assertFalse(json.contains("/mnt/0"), json);
    assertEquals(
        cluster.status(),
        WireJson.parse(json.getBytes(StandardCharsets.UTF_8), ClusterStatus.class));
  }

  @Test
  void roomCountsEachFileSystemOnceAndOnlyWhereDataCanGo() {
    var drives =
        List.of(
            drive(0, State.SERVING),
            drive(1, State.SERVING, "", 0, "fs0"),
            drive(2, State.FULL),
            drive(3, State.MISSING),
            drive(4, State.DRAINING),
            drive(5, State.SERVING, "", 0, ""),
            drive(6, State.SERVING, "", 0, ""));
    assertEquals(new DiskRoom(240 * GIB, 400 * GIB), DiskRoom.of(drives));
  }
}
