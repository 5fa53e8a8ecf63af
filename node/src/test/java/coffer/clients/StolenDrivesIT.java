package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.clients.Traces.Kind;
import coffer.node.runtime.Folders;
import coffer.reader.ShareReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No drive, no set of drives that is too small for the large objects, and no backup opens anything.
 */
@StartsCluster
final class StolenDrivesIT {
  private static final long DISK_BYTES = 256L << 20;

  @TempDir private Path folder = Path.of("");
  private final KnownContent content = new KnownContent();
  private final Set<String> findings = new TreeSet<>();

  static List<StoreShape> shapes() {
    return StoreShape.allOr(
        StoreShape.TWO_DRIVES_WITH_PASSPHRASE,
        StoreShape.SIX_DRIVES_UPGRADED,
        StoreShape.THREE_NODES);
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void nothingIsFoundAndNothingOpens(StoreShape shape) throws Exception {
    var stolen = fillAndSteal(shape);
    var thief = new Thief(folder.resolve("thief"), KnownContent.BUCKET, KnownContent.SMALL_KEY);
    var sets = new ArrayList<List<Integer>>();
    IntStream.range(0, shape.drives()).forEach(drive -> sets.add(List.of(drive)));
    if (shape.drivesOfLargeObject() > 2) {
      sets.addAll(DriveSets.of(shape.drives(), shape.drivesOfLargeObject() - 1));
    }
    for (var set : sets) {
      note("drives " + set, thief.tryDrives(set.stream().map(stolen::get).toList()));
    }
    note("backup", content.traces.inFiles(backup()));
    note("backup", thief.tryBackup(backup()));
    assertEquals("", String.join("\n", findings));

    // With the key, the same attempts succeed.
    assertEquals(Set.of("restore"), thief.tryBackup(backup(), "--root-key=" + exportedKey()));
    assertEquals(shape.hasShares(), ShareReader.keyOn(stolen).isPresent());
    Files.write(
        stolen.getFirst().resolve("key"),
        ByteBuffer.allocate(33).put((byte) 1).put(rootKey()).array());
    assertTrue(Thief.decrypts(shape.nodes > 1 ? stolen : stolen.subList(0, 1)));
  }

  /**
   * Searches each disk, and returns copies of them. The disks and the host folders are gone then.
   */
  private List<Path> fillAndSteal(StoreShape shape) throws Exception {
    var disks = new ArrayList<LoopDisk>();
    try {
      for (int drive = 0; drive < shape.drives(); drive++) {
        disks.add(LoopDisk.make(DISK_BYTES));
      }
      var drives = disks.stream().map(disk -> disk.folder().resolve("coffer")).toList();
      try (var store = new ShapedStore(shape, drives, folder.resolve("hosts"))) {
        if (shape.isUpgraded()) {
          store.copyEarlierRelease(folder.resolve("saved"));
          content.expectSaved(ShapedStore.EARLIER_RELEASE);
          for (var disk : disks) {
            disk.flush();
          }
        }
        fill(store);
      }
      Folders.delete(folder.resolve("hosts"));
      var stolen = new ArrayList<Path>();
      for (var disk : disks) {
        var name = "drive " + stolen.size();
        disk.flush();
        // An upgrade overwrites the old keys, but leaves old rows in free blocks.
        note(
            name + ", raw blocks",
            content.traces.in(
                disk.image(),
                kind -> shape.isUpgraded() ? kind == Kind.SECRET : kind != Kind.AUDITED));
        note(name, content.traces.inFiles(disk.folder()));
        stolen.add(folder.resolve("stolen" + stolen.size()));
        StoredData.run(
            "cp", "-a", disk.folder().resolve("coffer").toString(), stolen.getLast().toString());
      }
      return stolen;
    } finally {
      for (var disk : disks) {
        disk.close();
      }
    }
  }

  private void fill(ShapedStore store) throws Exception {
    store.create();
    content.putInto(store);
    content.assertHeldBy(store.server());
    store.awaitHealth();
    store.exportKey(exportedKey());
    content.traces.bytes(Kind.SECRET, "root key", rootKey());
    store.run("backup", "--to=" + backup());
  }

  @Test
  void driveOfTheEarlierReleaseFailsEveryCheck() throws Exception {
    var drives = IntStream.range(0, 6).mapToObj(drive -> folder.resolve("drive" + drive)).toList();
    try (var store =
        new ShapedStore(StoreShape.SIX_DRIVES_UPGRADED, drives, folder.resolve("hosts"))) {
      store.copyEarlierRelease(folder.resolve("saved"));
    }
    content.expectSaved(ShapedStore.EARLIER_RELEASE);
    var second = Files.move(drives.get(1), folder.resolve("stolen"));
    for (var drive : drives) {
      Folders.delete(drive);
    }
    var found = content.traces.inFiles(second).toString();
    for (var kind : List.of(Kind.SECRET, Kind.DIGEST, Kind.METADATA, Kind.AUDITED)) {
      assertTrue(found.contains(kind + " saved"), found);
    }
    assertTrue(
        new Thief(folder.resolve("thief"), "plain", "small ü/ +%")
            .tryDrives(List.of(second))
            .contains("recover"));
  }

  private void note(String where, Set<String> found) {
    found.forEach(one -> findings.add(where + ": " + one));
  }

  private Path backup() {
    return folder.resolve("backup");
  }

  private byte[] rootKey() throws IOException {
    return HexFormat.of().parseHex(Files.readString(exportedKey()).strip());
  }

  private Path exportedKey() {
    return folder.resolve("exported-key");
  }
}
