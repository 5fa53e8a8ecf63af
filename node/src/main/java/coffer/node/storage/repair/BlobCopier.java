package coffer.node.storage.repair;

import coffer.kms.stage.Reason;
import coffer.node.peer.Member;
import coffer.node.runtime.pace.Throttle;
import coffer.node.storage.BlobStore;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.repair.Holders.Located;
import coffer.node.storage.replica.ChunkCalls;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The copying of blobs from other nodes, chunk by chunk and byte for byte. One thread keeps many
 * chunks in flight, so that small blobs share flushes and large ones do not wait for the network.
 */
final class BlobCopier {
  private static final int CHUNKS_IN_FLIGHT_MAX = 16;
  private static final long BYTES_IN_FLIGHT_MAX = 4L * BlobStore.CHUNK_BYTES;

  private final LocalBlobs local;
  private final ChunkCalls calls;
  private final Throttle throttle;

  /**
   * Bytes beyond those expected, of blobs whose length was unknown; the next step pays for them.
   */
  private final AtomicLong unpaid = new AtomicLong();

  BlobCopier(LocalBlobs local, ChunkCalls calls, Throttle throttle) {
    this.local = local;
    this.calls = calls;
    this.throttle = throttle;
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
   * Copies the blobs, replacing any local replicas. Blocks.
   *
   * @param outcomes gets that of each blob, on any thread
   */
  void copy(List<Located> blobs, BiConsumer<String, Outcome> outcomes) throws InterruptedException {
    var window = new Window();
    for (var blob : blobs) {
      if (blob.holders().isEmpty()) {
        outcomes.accept(
            blob.blobId(), blob.allAnswered() ? new Nowhere() : new Later("a node did not answer"));
        continue;
      }
      try {
        local.requireRoom(blob.bytes());
        new Copy(blob).start(window, outcomes);
      } catch (ChunkStoreException refused) {
        outcomes.accept(blob.blobId(), new Later(Reason.of(refused)));
      }
    }
    window.drain();
  }

  /**
   * Those of the blobs that have not arrived while they waited for a worker. Blocks.
   *
   * @param arrived gets the others
   */
  List<Located> stillAbsent(List<Located> blobs, Consumer<String> arrived) {
    var held =
        local.held(blobs.stream().map(Located::blobId).toList()).toCompletableFuture().join();
    var absent = new ArrayList<Located>();
    for (int at = 0; at < held.length; at++) {
      if (held[at] == 0) {
        absent.add(blobs.get(at));
      } else {
        arrived.accept(blobs.get(at).blobId());
      }
    }
    return absent;
  }

  /** The chunks in flight, the oldest first. */
  private static final class Window {
    private record Step(CompletableFuture<?> done, long bytes) {}

    private final ArrayDeque<Step> steps = new ArrayDeque<>();
    private long bytes;

    void makeRoom(long more) {
      while (steps.size() >= CHUNKS_IN_FLIGHT_MAX || bytes + more > BYTES_IN_FLIGHT_MAX) {
        awaitOldest();
      }
    }

    void add(CompletableFuture<?> done, long length) {
      steps.add(new Step(done, length));
      bytes += length;
    }

    void drain() {
      while (!steps.isEmpty()) {
        awaitOldest();
      }
    }

    private void awaitOldest() {
      var oldest = steps.removeFirst();
      oldest.done().handle((result, failed) -> true).join();
      bytes -= oldest.bytes();
    }
  }

  /** The copy of one blob: reads overlap, and appends follow each other. */
  private final class Copy {
    private final Located blob;
    private final BlobWriter writer;

    /** The holder that served last, and is asked first. */
    private volatile int preferred;

    Copy(Located blob) {
      this.blob = blob;
      // Any length with the same number of chunks will do.
      long length = (long) blob.chunks() * BlobStore.CHUNK_BYTES;
      writer = local.replace(blob.blobId(), OptionalLong.of(length));
    }

    void start(Window window, BiConsumer<String, Outcome> outcomes) throws InterruptedException {
      var written = CompletableFuture.completedFuture(0L);
      try {
        for (int chunk = 0; chunk < blob.chunks() && !written.isCompletedExceptionally(); chunk++) {
          long before = (long) chunk * BlobStore.CHUNK_BYTES;
          long length = Math.clamp(blob.bytes() - before, 1, BlobStore.CHUNK_BYTES);
          window.makeRoom(length);
          throttle.take(length + unpaid.getAndSet(0));
          var read = read(chunk, preferred, 0);
          written = written.thenCompose(total -> read.thenCompose(bytes -> append(bytes, total)));
          window.add(written, length);
        }
      } catch (InterruptedException | RuntimeException stopped) {
        var _ = written.whenComplete((total, failed) -> writer.abandon());
        throw stopped;
      }
      window.add(
          written
              .thenCompose(this::finish)
              .<Outcome>thenApply(Copied::new)
              .exceptionally(this::abandon)
              .thenAccept(outcome -> outcomes.accept(blob.blobId(), outcome)),
          0);
    }

    private CompletionStage<Long> append(byte[] bytes, long total) {
      int length = bytes.length;
      return writer.append(bytes, length).thenApply(stored -> total + length);
    }

    private CompletionStage<Long> finish(long total) {
      unpaid.addAndGet(Math.max(0, total - blob.bytes()));
      return writer.finish().thenApply(durable -> total);
    }

    private Outcome abandon(Throwable failed) {
      writer.abandon();
      return new Later(Reason.of(failed));
    }

    /** Reads a chunk from the first holder that has it undamaged. */
    private CompletionStage<byte[]> read(int chunk, int first, int tried) {
      int holder = (first + tried) % blob.holders().size();
      return readFrom(blob.holders().get(holder), chunk)
          .thenApply(
              bytes -> {
                preferred = holder;
                return bytes;
              })
          .exceptionallyCompose(
              failed ->
                  tried + 1 < blob.holders().size()
                      ? read(chunk, first, tried + 1)
                      : readHere(chunk, failed));
    }

    private CompletionStage<byte[]> readFrom(Member holder, int chunk) {
      boolean last = chunk + 1 == blob.chunks();
      return calls
          .readChecked(holder, blob.blobId(), chunk)
          .thenApply(
              bytes -> {
                if (last ? bytes.length == 0 : bytes.length != BlobStore.CHUNK_BYTES) {
                  throw new IllegalStateException("a chunk of the wrong length");
                }
                return bytes;
              });
    }

    /** The replica that is being replaced may be damaged in other chunks than theirs. */
    private CompletionStage<byte[]> readHere(int chunk, Throwable elsewhere) {
      CompletionStage<byte[]> failure = CompletableFuture.failedStage(elsewhere);
      return blob.chunks() == 1
          ? failure
          : local.readVerified(blob.blobId(), chunk).exceptionallyCompose(alsoHere -> failure);
    }
  }
}
