package coffer.node.folder.mirror;

import static coffer.node.folder.mirror.MirroredStore.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.LiveFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MirrorCheckTest extends MirrorsFixture {
  /** Flips a bit in the mirror's files of one kind, and keeps their times. */
  private void rot(String kind) throws IOException {
    try (var files = LiveFolder.walk(mirror(1))) {
      for (var file : files.filter(each -> each.toString().matches(".*" + kind)).toList()) {
        var time = Files.getLastModifiedTime(file);
        var bytes = Files.readAllBytes(file);
        if (bytes.length > 12) {
          bytes[12] ^= 1;
          Files.setLastModifiedTime(Files.write(file, bytes), time);
        }
      }
    }
  }

  @Test
  void damageToKeysLogOrIndexIsFoundAndRepaired() throws IOException {
    var kinds = List.of("root-key.check", "log_inprogress_\\d+", "sst");
    try (var store = MirroredStore.create(root(), 2)) {
      for (var kind : kinds) {
        store.put(kind);
        assertEquals(List.of(new MirrorCheck.Sound(mirror(1))), store.mirrors.verify());
        rot(kind);

        assertInstanceOf(MirrorCheck.Damaged.class, store.mirrors.verify().getFirst(), kind);
        await(() -> !store.current().isEmpty());
      }
    }
    unmount(0);
    try (var store = open(2)) {
      assertTrue(kinds.stream().allMatch(store::has));
    }
  }

  @Test
  void dailyCheckIsDueAfterARestart() throws IOException {
    try (var store = MirroredStore.create(root(), 3)) {
      store.put("a");
      assertEquals(List.of(new MirrorCheck.Sound(mirror(1))), store.mirrors.verify());
    }
    rot("sst");
    Files.setLastModifiedTime(
        mirror(1).resolve("verified"), FileTime.from(Instant.now().minus(Duration.ofHours(25))));

    try (var store = open(3)) {
      await(() -> store.current().equals(List.of(mirror(2))));
    }
  }
}
