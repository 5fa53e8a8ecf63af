package coffer.node.repair;

import coffer.node.blob.BlobStore;
import coffer.node.blob.BlobWriter;
import coffer.node.blob.disk.LocalBlobs;
import coffer.node.blob.replica.ChunkCalls;
import coffer.node.peer.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** The copying of a blob from other nodes, chunk by chunk and byte for byte. Blocks. */
final class BlobCopier {
  private final LocalBlobs local;
  private final ChunkCalls calls;
  private final RateLimit limit;

  BlobCopier(LocalBlobs local, ChunkCalls calls, RateLimit limit) {
    this.local = local;
    this.calls = calls;
    this.limit = limit;
  }

  /** The result of a copy. */
  sealed interface Outcome {}

  /** The blob is here, complete and durable. */
  record Copied(long bytes) implements Outcome {}

  /** All nodes answered, and none has a complete replica. */
  record Nowhere() implements Outcome {}

  /** A node did not answer, or the disk failed; a retry may succeed. */
  record Later(String why) implements Outcome {}

  /**
   * Copies the blob, replacing any local replica.
   *
   * @param sources other nodes, the best first
   */
  Outcome copy(String blobId, List<Member> sources) throws InterruptedException {
    var holders = new ArrayList<Member>();
    int chunks = 0;
    boolean all = true;
    for (var source : sources) {
      try {
        int held = get(calls.held(source, List.of(blobId)))[0];
        if (held > 0 && (chunks == 0 || chunks == held)) {
          holders.add(source);
          chunks = held;
        }
      } catch (CompletionException unanswered) {
        all = false;
      }
    }
    if (holders.isEmpty()) {
      return all ? new Nowhere() : new Later("a node did not answer");
    }
    // Any length with the same number of chunks will do.
    var blob = local.replace(blobId, OptionalLong.of((long) chunks * BlobStore.CHUNK_BYTES));
    boolean finished = false;
    try {
      long bytes = 0;
      for (int chunk = 0; chunk < chunks; chunk++) {
        bytes += append(blob, chunk, chunk + 1 == chunks, holders);
      }
      get(blob.finish());
      finished = true;
      return new Copied(bytes);
    } catch (CompletionException failed) {
      return new Later(String.valueOf(failed.getCause()));
    } finally {
      if (!finished) {
        blob.abandon();
      }
    }
  }

  /**
   * Copies a chunk from the first node that has it undamaged, which then comes first for the next.
   */
  private int append(BlobWriter blob, int chunk, boolean last, List<Member> holders)
      throws InterruptedException {
    var failed = new CompletionException(new IllegalStateException("no replica of chunk " + chunk));
    for (int tried = 0; tried < holders.size(); tried++) {
      byte[] bytes;
      try {
        bytes = get(calls.readChecked(holders.getFirst(), blob.blobId(), chunk));
        if (last ? bytes.length == 0 : bytes.length != BlobStore.CHUNK_BYTES) {
          throw new CompletionException(new IllegalStateException("a chunk of the wrong length"));
        }
      } catch (CompletionException unread) {
        failed = unread;
        holders.addLast(holders.removeFirst());
        continue;
      }
      return append(blob, bytes);
    }
    if (chunk == 0 && last) {
      throw failed;
    }
    try {
      // The replica that is being replaced may be damaged in other chunks than theirs.
      return append(blob, get(local.readVerified(blob.blobId(), chunk)));
    } catch (CompletionException alsoHere) {
      throw failed;
    }
  }

  private int append(BlobWriter blob, byte[] bytes) throws InterruptedException {
    limit.take(bytes.length);
    get(blob.append(bytes, bytes.length));
    return bytes.length;
  }

  private static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
