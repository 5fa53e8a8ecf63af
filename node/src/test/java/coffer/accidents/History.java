package coffer.accidents;

import coffer.accidents.Step.Kind;
import coffer.node.admin.storage.CheckRoutes;
import coffer.node.admin.storage.DriveRoutes;
import coffer.node.admin.storage.LayoutRoutes;
import coffer.node.folder.mirror.Histories;
import coffer.node.storage.drive.DriveStatus;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * One server's life. It never loses more than the node has said it may, so no object may be lost.
 */
final class History implements AutoCloseable {
  private static final List<String> CODES =
      List.of("auto", "off", "2+1", "2+2", "3+1", "3+2", "4+2", "2+3", "4+1", "4+3");
  private static final int DISKS_MAX = 8;

  /** The steps that leave nothing to repair, and so need no free space for it. */
  private static final Set<Kind> HARMLESS =
      EnumSet.of(
          Kind.DISKS,
          Kind.WRITE,
          Kind.DELETE,
          Kind.FILL,
          Kind.FILL_ALL_BUT,
          Kind.FILL_INODES,
          Kind.FREE,
          Kind.WAIT,
          Kind.SETTLE);

  final Server server;
  private final Path folder;
  private final Client client;
  private final Claims claims;
  private final Map<Disk, Disk> snapshots = new LinkedHashMap<>();
  private final Map<Disk, KeyFile> drainedKeys = new HashMap<>();
  private final List<Kind> sinceRepair = new ArrayList<>();

  /** A file that is held open, and so shows what its blocks have after it is unlinked. */
  private record KeyFile(byte[] key, InputStream blocks) {}

  History(Path folder) throws IOException {
    this.folder = folder;
    server = new Server(folder);
    client = new Client(server);
    claims = new Claims(server, client);
  }

  /** Returns whether the step has applied. */
  boolean take(Step step) throws Exception {
    int number = step.number();
    var plugged = server.disks.stream().filter(Disk::isPlugged).toList();
    var away = server.disks.stream().filter(disk -> !disk.isPlugged()).toList();
    boolean applied =
        switch (step.kind()) {
          case DISKS -> always(() -> create(number));
          case WRITE -> always(() -> claims.write(number % Client.KEYS));
          case DELETE -> always(() -> client.delete(number % Client.KEYS));
          case FILL -> always(() -> pick(plugged, number).fill((number / 10L) << 20));
          case FILL_ALL_BUT -> always(() -> fillAllBut(pick(plugged, number)));
          case FILL_INODES -> always(() -> fillInodes(pick(plugged, number)));
          case FREE -> always(this::free);
          case ADD ->
              server.disks.size() < DISKS_MAX
                  && always(server::awaitDisks)
                  && add(server.addDisk(server.newBay()).bays.getFirst());
          case ADD_FOLDER -> addFolder(pick(plugged, number));
          case DRAIN -> drain(pick(plugged, number));
          case CODE -> changeCode(pick(CODES, number));
          case MINIMUM ->
              always(
                  () -> {
                    server.stop();
                    server.minRedundancy = number % 3;
                  });
          case UNPLUG ->
              claims.mayStop(pick(plugged, number)) && replug(pick(plugged, number)::unplug);
          case RETURN -> !away.isEmpty() && replug(pick(away, number)::plug);
          case REPLACE -> !away.isEmpty() && replace(pick(away, number));
          case REMOVE -> !away.isEmpty() && remove(pick(away, number));
          case COPY -> always(() -> drillOnCopy(plugged, number));
          case SNAPSHOT -> always(() -> snapshot(pick(plugged, number)));
          case ROLL_BACK ->
              !snapshots.isEmpty() && rollBack(pick(List.copyOf(snapshots.keySet()), number));
          case SWAP -> swap(pick(plugged, number), pick(plugged, number / 10));
          case LATE_MOUNT -> !away.isEmpty() && always(() -> mountLate(plugged, away));
          case ROT -> rotMirror(pick(plugged, number));
          case RESTART -> always(server::stop);
          case WAIT -> always(History::letBackgroundWorkRun);
          case SETTLE -> always(this::settle);
          case PROBE -> claims.probe(number, false, 0) > 0;
          case PROBE_STOPPED -> claims.probe(number, true, 0) > 0;
          case OVERSTEP -> claims.probe(number, true, 1) > 0;
        };
    if (applied) {
      sinceRepair.add(step.kind());
    }
    return applied;
  }

  private interface Work {
    void run() throws Exception;
  }

  private static boolean always(Work work) throws Exception {
    work.run();
    return true;
  }

  private static <T> T pick(List<T> all, int number) {
    return all.get(number % all.size());
  }

  private void create(int disks) throws Exception {
    for (int made = 0; made < disks; made++) {
      server.addDisk(server.newBay());
    }
    client.createBucket();
  }

  private boolean add(Path bay) throws Exception {
    server.call(DriveRoutes.ADD, new DriveRoutes.Add(bay.toString()));
    return true;
  }

  private static DriveRoutes.Change first(Disk disk) {
    return new DriveRoutes.Change(disk.bays.getFirst().toString(), false);
  }

  private boolean replug(Work change) throws Exception {
    change.run();
    server.awaitDisks();
    return true;
  }

  private void fillAllBut(Disk roomy) throws Exception {
    for (var disk : server.disks) {
      if (disk != roomy) {
        disk.fill(0);
      }
    }
    // The node measures its disks once in so long.
    LockSupport.parkNanos(Duration.ofMillis(250).toNanos());
  }

  private void fillInodes(Disk disk) throws Exception {
    server.awaitDisks();
    disk.fillInodes();
    claims.awaitNamedAsFull(disk, DriveStatus.NO_INODES);
  }

  private void free() throws IOException {
    for (var disk : server.disks) {
      disk.free();
    }
  }

  private boolean addFolder(Disk disk) throws Exception {
    server.awaitDisks();
    disk.free();
    snapshots.remove(disk);
    return add(disk.addFolder(server.newBay()));
  }

  private boolean drain(Disk disk) throws Exception {
    var key = disk.folder(0).resolve("mirror/root-key.check");
    if (!drainedKeys.containsKey(disk)
        && sinceRepair.stream().allMatch(HARMLESS::contains)
        && Files.exists(key)) {
      drainedKeys.put(disk, new KeyFile(Files.readAllBytes(key), Files.newInputStream(key)));
    }
    return server.accepts(DriveRoutes.DRAIN, first(disk));
  }

  private boolean changeCode(String code) throws Exception {
    return server.accepts(LayoutRoutes.APPLY, new LayoutRoutes.Apply(code));
  }

  private boolean replace(Disk old) throws Exception {
    server.awaitDisks();
    discard(old);
    for (var bay : old.bays) {
      server.addDisk(bay);
      server.call(DriveRoutes.REPLACE, new DriveRoutes.Replace(bay.toString(), null, false));
    }
    return true;
  }

  private boolean remove(Disk disk) throws Exception {
    boolean removed =
        disk.bays.size() == 1
            && !disk.bays.contains(server.data())
            && server.accepts(DriveRoutes.REMOVE, first(disk));
    if (removed) {
      discard(disk);
    }
    return removed;
  }

  private void discard(Disk disk) throws IOException {
    disk.unplug();
    server.disks.remove(disk);
    snapshots.remove(disk);
  }

  /**
   * Starts a copy of all disks, or all but one, beside the original, and deletes everything in it.
   */
  private void drillOnCopy(List<Disk> plugged, int number) throws Exception {
    server.stop();
    try (var copy = new Server(folder.resolve("copy"));
        var drill = new Client(copy)) {
      for (var disk : plugged) {
        if (plugged.indexOf(disk) != 1 + number % plugged.size()) {
          var twin = copy.spareDisk();
          disk.bays.forEach(bay -> twin.bays.add(copy.data().resolveSibling(bay.getFileName())));
          twin.copyFrom(disk);
          twin.plug();
          copy.disks.add(twin);
        }
      }
      for (int key = 0; key < Client.KEYS && copy.starts(); key++) {
        drill.delete(key);
      }
    }
    client.readAll();
  }

  private void snapshot(Disk disk) throws Exception {
    server.stop();
    var image = server.spareDisk();
    image.copyFrom(disk);
    snapshots.put(disk, image);
  }

  private boolean rollBack(Disk disk) throws Exception {
    if (!claims.mayStop(disk)) {
      return false;
    }
    server.stop();
    drainedKeys.remove(disk);
    disk.copyFrom(snapshots.get(disk));
    client.readAll();
    return true;
  }

  private boolean swap(Disk one, Disk other) throws Exception {
    if (one == other) {
      return false;
    }
    server.stop();
    one.unplug();
    other.unplug();
    one.bays.set(0, other.bays.set(0, one.bays.getFirst()));
    one.plug();
    other.plug();
    client.readAll();
    return true;
  }

  /** Boots with the disks that were away, mounts the others later, and keeps their history. */
  private void mountLate(List<Disk> current, List<Disk> outdated) throws Exception {
    var home = server.home();
    server.stop();
    for (var disk : current) {
      disk.unplug();
    }
    for (var disk : outdated) {
      disk.plug();
    }
    boolean started = server.starts();
    for (var disk : current) {
      disk.plug();
    }
    if (started) {
      letBackgroundWorkRun();
      server.stop();
    }
    if (!server.starts()) {
      Histories.keep(server.settings(), home, _ -> {}, () -> {});
    }
    client.readAll();
  }

  /** Waits long enough for the garbage collection, and for a sweep with its quarantine. */
  private static void letBackgroundWorkRun() {
    LockSupport.parkNanos(Duration.ofMillis(1500).toNanos());
  }

  /** Flips a bit in a mirror's rows, and has a deep check look for it. */
  private boolean rotMirror(Disk disk) throws Exception {
    if (!claims.mayStop(disk) || disk.bays.contains(server.home())) {
      return false;
    }
    server.stop();
    var tables =
        disk.files().stream()
            .filter(file -> file.toString().matches(".*/mirror/index/region/.*\\.sst"))
            .toList();
    for (var table : tables) {
      var time = Files.getLastModifiedTime(table);
      var bytes = Files.readAllBytes(table);
      bytes[20] ^= 1;
      Files.setLastModifiedTime(Files.write(table, bytes), time);
    }
    try (var node = server.connect()) {
      node.follow(CheckRoutes.CHECK, new CheckRoutes.Extent(null, true), _ -> {});
    }
    return !tables.isEmpty();
  }

  private void settle() throws Exception {
    // A drain that was accepted must fit as the disks are.
    if (sinceRepair.getLast() == Kind.DRAIN) {
      sinceRepair.removeLast();
    }
    if (!HARMLESS.containsAll(sinceRepair)) {
      free();
    }
    if (sinceRepair.contains(Kind.FILL_ALL_BUT)) {
      // Until the repair has checked the new blobs, the status takes their redundancy on trust.
      letBackgroundWorkRun();
    }
    sinceRepair.clear();
    for (var disk : server.disks) {
      disk.plug();
    }
    server.awaitDisks();
    claims.awaitRepair();
    for (var disk : List.copyOf(server.disks)) {
      if (server.drivesOf(disk).stream().allMatch(drive -> drive.is(DriveStatus.State.DRAINED))
          && remove(disk)) {
        var file = drainedKeys.get(disk);
        if (file != null && Arrays.equals(file.key(), file.blocks().readAllBytes())) {
          throw new AssertionError("the root key is left in the blocks of " + disk);
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    for (var file : drainedKeys.values()) {
      file.blocks().close();
    }
    client.close();
    server.close();
  }
}
