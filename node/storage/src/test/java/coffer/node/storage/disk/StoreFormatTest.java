package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.storage.ChunkStoreException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoreFormatTest {
  @TempDir private Path folder;

  @Test
  void newStoreHasCurrentVersion() throws Exception {
    open().close();
    assertEquals("4\n", Files.readString(folder.resolve("format")));
    // A crash before the version was written.
    Files.delete(folder.resolve("format"));
    open().close();
    assertEquals("4\n", Files.readString(folder.resolve("format")));
  }

  @Test
  void storeWithoutVersionIsRejected() throws Exception {
    try (var store = open()) {
      var large =
          store.begin(FirstReleaseIds.forLength(OptionalLong.empty()), OptionalLong.empty(), false);
      large.append(new byte[5], 5);
      large.finish();
    }
    Files.delete(folder.resolve("format"));
    var refused = assertThrows(ChunkStoreException.class, this::open);
    assertEquals(ChunkStoreException.Kind.DAMAGED, refused.kind());
  }

  private ChunkStore open() {
    return ChunkStore.open(folder, Clock.systemUTC());
  }
}
