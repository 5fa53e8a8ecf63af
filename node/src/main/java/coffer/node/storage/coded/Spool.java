package coffer.node.storage.coded;

import coffer.node.storage.BlobStore;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.disk.LocalBlobs;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Whole chunks of ciphertext that wait on a local drive. Their file is never finished, so it is not
 * flushed, and a start deletes it. For one thread at a time.
 */
final class Spool {
  private final BlobWriter file;
  private CompletionStage<Void> written = CompletableFuture.completedFuture(null);
  private int chunks;

  Spool(LocalBlobs local) {
    var unknown = OptionalLong.empty();
    file = local.begin(local.newBlobId(unknown, /* files= */ true), unknown);
  }

  int chunks() {
    return chunks;
  }

  /** Writes a chunk after the earlier ones, and releases it. */
  CompletionStage<Void> add(SharedArray chunk) {
    chunks++;
    written =
        written.thenCompose(_ -> file.append(chunk.bytes, chunk.length, _ -> chunk.release()));
    return written;
  }

  /** Reads all chunks, once they are written. */
  CompletionStage<List<SharedArray>> read() {
    var all = new ArrayList<SharedArray>();
    for (int chunk = 0; chunk < chunks; chunk++) {
      int number = chunk;
      written =
          written
              .thenCompose(_ -> file.reread(number))
              .thenAccept(bytes -> all.add(new SharedArray(bytes, BlobStore.CHUNK_BYTES, _ -> {})));
    }
    return written.thenApply(_ -> all);
  }

  /** Deletes the file, after the calls in progress. */
  void delete() {
    written.whenComplete((_, _) -> file.abandon());
  }
}
