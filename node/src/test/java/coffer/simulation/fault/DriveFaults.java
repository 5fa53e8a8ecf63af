package coffer.simulation.fault;

import coffer.node.admin.storage.DriveRoutes;
import coffer.node.runtime.Folders;
import coffer.simulation.cluster.SimulatedNode;
import coffer.simulation.cluster.Time;
import coffer.simulation.machine.Device;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Faults of drives, and of the files on them. */
final class DriveFaults {
  private DriveFaults() {}

  static Fault.Action in(Device.Mode mode) {
    return fault -> {
      var device = fault.anyOf(fault.victim().host().devices());
      if (fault.claim(device)) {
        fault.begin(device);
        device.setMode(mode);
        fault.hold(device);
        device.setMode(Device.Mode.SOUND);
      }
    };
  }

  /**
   * Changes bytes in the blob files and journals of one drive, without telling its node. The index
   * is spared in a zone of fewer than three nodes, which has no quorum without it.
   */
  static void flipBits(Injection fault) throws IOException {
    var node = fault.victim();
    var device = fault.anyOf(node.host().devices());
    boolean refillable = fault.cluster.nodesIn(node.zone()).size() >= 3;
    fault.begin(device);
    for (var file : tree(device.folder())) {
      if (file.toString().matches(".*\\.(blob|journal)")
          && Files.size(file) > 0
          && (refillable || !file.startsWith(device.folder().resolve("index")))) {
        try (var open = new RandomAccessFile(file.toFile(), "rw")) {
          long position = fault.random.nextLong(open.length());
          open.seek(position);
          int original = open.read();
          open.seek(position);
          open.write(~original);
        }
      }
    }
  }

  /** Claims a node that has joined, and one of its drives other than the data folder's. */
  private static Optional<Device> claimFurtherDrive(Injection fault, SimulatedNode node) {
    var devices = node.host().devices();
    return devices.size() > 1 && node.serves() && fault.claim(node)
        ? Optional.of(fault.anyOf(devices.subList(1, devices.size()))).filter(fault::claim)
        : Optional.empty();
  }

  /** Boots a node without one of its drives, and mounts that later. */
  static void unmount(Injection fault) throws IOException {
    var node = fault.victim();
    var device = claimFurtherDrive(fault, node);
    if (device.isPresent()) {
      var folder = device.get().folder();
      fault.begin(device.get());
      node.cutPower();
      var aside = Files.move(folder, folder.resolveSibling("unmounted"));
      Files.createDirectory(folder);
      node.start();
      fault.hold(node);
      Folders.delete(folder);
      Files.move(aside, folder);
    }
  }

  /** Boots a node with an empty drive in place of one that had data. */
  static void replace(Injection fault) throws IOException {
    var node = fault.victim();
    var device = claimFurtherDrive(fault, node);
    if (device.isPresent()) {
      var folder = device.get().folder();
      fault.begin(device.get());
      node.cutPower();
      Folders.delete(folder);
      Files.createDirectory(folder);
      node.start();
      fault.hold(node);
      OperatorActions.putInService(
          node,
          device.get(),
          DriveRoutes.REPLACE,
          new DriveRoutes.Replace(folder.toString(), null, true));
    }
  }

  /** Deletes the rows or the logs of a node whose zone has a quorum without it. */
  static void loseIndex(Injection fault) throws IOException {
    var node = fault.victim();
    if (fault.cluster.nodesIn(node.zone()).size() >= 3) {
      fault.begin(node);
      node.cutPower();
      Folders.delete(
          node.host().devices().getFirst().folder().resolve(fault.anyOf(List.of("index", "raft"))));
      node.start();
      fault.hold(node);
    }
  }

  /**
   * Restores a whole machine from a snapshot, so that it forgets what it has acknowledged since.
   */
  static void rollBack(Injection fault) throws IOException {
    var node = fault.victim();
    if (fault.cluster.nodesIn(node.zone()).size() == 2) {
      // Such a zone has one voter, whose rollback needs an operator to choose a history.
      return;
    }
    var folder = node.host().folder();
    var snapshot = folder.resolveSibling("snapshot");
    fault.begin(node);
    node.kill();
    for (var file : tree(folder)) {
      Files.copy(
          file,
          snapshot.resolve(folder.relativize(file)),
          LinkOption.NOFOLLOW_LINKS,
          StandardCopyOption.COPY_ATTRIBUTES);
    }
    node.start();
    fault.checks.requireHealth();
    fault.hold(node);
    if (fault.random.nextBoolean()) {
      // Without new entries, only heartbeats can show the leader what the node has lost.
      fault.clients.setPaused(true);
      Time.poll(Duration.ofMinutes(1), fault.clients::inProgress);
      Time.sleep(Duration.ofSeconds(fault.cluster.setup().graceSeconds() + 15L));
    }
    node.cutPower();
    Folders.delete(folder);
    Files.move(snapshot, folder);
    node.start();
    fault.hold(node);
  }

  private static List<Path> tree(Path folder) throws IOException {
    try (var files = Files.walk(folder)) {
      return files.sorted().toList();
    }
  }
}
