package coffer.node.storage.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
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
}
