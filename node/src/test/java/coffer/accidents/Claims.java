package coffer.accidents;

import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.StopCheck;
import coffer.node.config.StartException;
import coffer.node.storage.drive.DriveStatus;
import java.util.HashSet;
import java.util.Optional;

/** The checks of what a node says about itself. */
record Claims(Server server, Client client) {
  /** Takes as many disks as the status says can fail, reads everything, and puts them back. */
  int probe(int tieBreak, boolean stopped, int extra) throws Exception {
    var status = server.counted();
    int claimed = status.canFail().now().drives();
    if (stopped) {
      server.stop();
    }
    var lost =
        WorstLoss.among(
            server.disks.stream().filter(Disk::isPlugged).toList(), claimed + extra, tieBreak);
    for (var disk : lost) {
      disk.unplug();
    }
    try {
      server.awaitDisks();
      client.readAll();
    } catch (AssertionError | StartException untrue) {
      throw new AssertionError(
          "%d can fail, but not %s; it had counted %s".formatted(claimed, lost, status.blobs()),
          untrue);
    }
    for (var disk : lost) {
      disk.plug();
    }
    server.awaitDisks();
    return lost.size();
  }

  /** As {@code coffer ok-to-stop drive} answers. */
  boolean mayStop(Disk disk) throws Exception {
    var check = new StopCheck(server.counted(), true);
    return server.drivesOf(disk).stream()
        .allMatch(drive -> check.drive(drive.id(), Optional.empty()).isEmpty());
  }

  /** A write must be refused if it could not survive what the setting demands. */
  void write(int key) throws Exception {
    long drives =
        server.disks.stream().filter(Disk::isPlugged).mapToLong(disk -> disk.bays.size()).sum();
    if (client.write(key) && drives <= server.minRedundancy) {
      throw new AssertionError("a write was acknowledged below min-redundancy");
    }
  }

  void awaitNamedAsFull(Disk disk, String why) throws Exception {
    Server.await(
        "the status to name " + disk + " as full",
        () ->
            server.drivesOf(disk).stream()
                .noneMatch(
                    drive ->
                        drive.is(DriveStatus.State.SERVING)
                            || (drive.is(DriveStatus.State.FULL)
                                && !drive.reason().contains(why))));
  }

  /**
   * With all disks back, the drains end, the target is reached, and deleted objects leave no files.
   */
  void awaitRepair() throws Exception {
    Server.await(
        "the end of the drains",
        () -> server.drives().stream().noneMatch(drive -> drive.is(DriveStatus.State.DRAINING)));
    // The target follows the layout, which is stored a moment after a drive has come or gone.
    Server.await("the layout", server::hasPlannedLayout);
    Server.await("the target", () -> reachesTarget(server.counted()));
    Server.await(
        "the space of deleted objects",
        () -> {
          var blobs = new HashSet<String>();
          for (var disk : server.disks) {
            disk.pieces().forEach(piece -> blobs.add(piece.blobId()));
          }
          return blobs.size() <= client.blobsInFiles();
        });
  }

  private boolean reachesTarget(ClusterStatus status) {
    var figure = status.canFail();
    boolean shared = server.disks.stream().anyMatch(disk -> disk.bays.size() > 1);
    return figure.now().reaches(figure.target())
        || (shared
            && figure.limit().contains("share a file system")
            && status.blobs().degraded() == 0);
  }
}
