package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.KilledFolder;
import coffer.node.storage.BlobId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Access to the files of chunk stores. */
final class StoreFolders {
  private StoreFolders() {}

  /** Copies a store, which may be open, in the state that a kill would leave. */
  static void copy(Path from, Path to) throws IOException {
    KilledFolder.copy(from, to);
  }

  /** The number of chunks of every blob, by the catalogue. */
  static Map<BlobId, Integer> blobs(ChunkStore store) {
    var found = new HashMap<BlobId, Integer>();
    store.catalogue().visit(blob -> found.put(BlobId.parse(blob.blobId()), blob.chunks()));
    return found;
  }

  /** Waits for the work of a store's own threads. */
  static void await(BooleanSupplier reached) {
    var deadline = Instant.now().plus(Duration.ofSeconds(30));
    while (!reached.getAsBoolean()) {
      assertTrue(Instant.now().isBefore(deadline), "not within 30 s");
      LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
    }
  }

  /** The journal files in a folder, oldest first. */
  static List<Path> journalFiles(Path folder) {
    try (var files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".journal")).sorted().toList();
    } catch (IOException failed) {
      throw new AssertionError(failed);
    }
  }
}
