package coffer.clients;

import coffer.node.storage.BlobStore;
import coffer.node.storage.disk.Disk;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The chunk store of a node that is stopped. */
final class StoppedChunks {
  /** A blob of this length has a file of its own. */
  private static final int FILE_BYTES = 8 * BlobStore.CHUNK_BYTES;

  private StoppedChunks() {}

  static void open(StartedServer stopped, Consumer<Disk> work) {
    var system = ActorSystem.create(Behaviors.empty(), "stopped-chunks");
    try (var disk = Disk.open(folder(stopped), Clock.systemUTC(), system, new Workers())) {
      work.accept(disk);
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }

  static Path folder(StartedServer node) {
    return node.data().resolve("chunks");
  }

  static long pieces(StartedServer stopped) {
    var count = new AtomicLong();
    open(stopped, disk -> count.set(disk.catalogue().totals().blobs()));
    return count.get();
  }

  /** Adds a blob that no row names, and returns its file. */
  static Path addOrphan(StartedServer stopped) throws IOException {
    var id = new AtomicReference<String>();
    open(
        stopped,
        disk -> {
          var length = OptionalLong.of(FILE_BYTES);
          id.set(disk.newBlobId(length));
          var writer = disk.begin(id.get(), length);
          var chunk = new byte[BlobStore.CHUNK_BYTES];
          for (int written = 0; written < FILE_BYTES; written += chunk.length) {
            writer.append(chunk, chunk.length).toCompletableFuture().join();
          }
          writer.finish().toCompletableFuture().join();
        });
    try (var files = Files.walk(folder(stopped))) {
      return files.filter(file -> file.toString().contains(id.get())).findAny().orElseThrow();
    }
  }
}
