package coffer.node.storage.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limit and the file of the list of damaged copies. */
final class DamagedCopiesTest {
  @Test
  void listIsSavedOnlyOnceItsDiskIsBack(@TempDir Path mount, @TempDir Path away) throws Exception {
    var file = mount.resolve("damaged-blobs");
    var damaged = new DamagedCopies(Optional.of(file));
    var disk = Files.move(mount, away.resolve("disk"));
    Files.createDirectory(mount);
    damaged.add("blob", 3);
    assertFalse(damaged.save());
    Files.delete(mount);
    Files.move(disk, mount);
    assertTrue(damaged.save());
    assertEquals("blob 3\n", Files.readString(file));
  }

  @Test
  void fullListTakesAnotherOnceOneIsMended() {
    var damaged = new DamagedCopies(Optional.empty());
    for (int blob = 0; blob < DamagedCopies.COPIES_MAX; blob++) {
      assertTrue(damaged.add("blob" + blob, 0));
    }
    assertFalse(damaged.add("another", 0));
    assertEquals(DamagedCopies.COPIES_MAX, damaged.blobIds().size());
    assertTrue(damaged.remove("blob7"));
    assertTrue(damaged.add("another", 0));
  }

  @Test
  void overflowOutlastsARestartAndEndsWithALaterScrub(@TempDir Path folder) {
    var file = Optional.of(folder.resolve("damaged-blobs"));
    var full = new DamagedCopies(file);
    for (int blob = 0; blob <= DamagedCopies.COPIES_MAX; blob++) {
      full.add("blob" + blob, 0);
    }
    full.blobIds().forEach(full::remove);
    assertTrue(full.save());
    var restarted = new DamagedCopies(file);
    var noon = Instant.parse("2026-01-01T12:00:00Z");
    restarted.scrubbed(noon, Optional.empty());
    restarted.scrubbed(noon.plusSeconds(60), Optional.of(noon.minusSeconds(1)));
    assertTrue(restarted.isIncomplete());
    restarted.scrubbed(noon.plusSeconds(120), Optional.of(noon.plusSeconds(61)));
    assertFalse(restarted.isIncomplete());
  }
}
