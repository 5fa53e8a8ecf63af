package coffer.node.object;

import coffer.kms.envelope.Segments;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobReader;
import coffer.node.storage.BlobStore;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.MemoryLocalBlobs;
import coffer.node.storage.ShardSums;
import coffer.node.storage.SharedArray;
import coffer.node.storage.Spool;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.StoredRange;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.io.ByteArrayOutputStream;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

/** An in-memory blob store, whose writes can be made to fail. */
final class MemoryBlobStore implements BlobStore {
  final Map<String, List<byte[]>> blobs = new ConcurrentHashMap<>();

  /** Additional replicas for reads. */
  final List<Map<String, List<byte[]>>> others = new ArrayList<>();

  final List<String> events = Collections.synchronizedList(new ArrayList<>());
  final List<BlobReader> announced = Collections.synchronizedList(new ArrayList<>());
  final AtomicInteger reads = new AtomicInteger();
  final AtomicLong bytesRead = new AtomicLong();
  final MemoryLocalBlobs spools = new MemoryLocalBlobs(Clock.systemUTC());

  /** The read of a chunk completes when the stage for its number does. */
  volatile IntFunction<CompletionStage<?>> gate = _ -> CompletableFuture.completedFuture(true);

  /** So many bytes at the start of each blob can be read without waiting. */
  volatile long cachedBytes;

  volatile int appendsUntilFull = Integer.MAX_VALUE;
  private final AtomicInteger next = new AtomicInteger();

  @Override
  public BlobWriter restore(Scope scope, String blobId, long storedBytes) {
    throw new UnsupportedOperationException("no test restores here");
  }

  @Override
  public Spool spool() {
    return spools.spool();
  }

  @Override
  public void requireRoom(long bytes) {
    if (appendsUntilFull <= 0) {
      throw new StoreException(Failure.UNAVAILABLE);
    }
  }

  @Override
  public BlobWriter beginUncoded(Scope scope, OptionalLong storedBytes) {
    events.add("uncoded");
    return begin(scope, storedBytes);
  }

  @Override
  public BlobWriter begin(Scope scope, OptionalLong storedBytes) {
    var id = "%032x".formatted(next.incrementAndGet());
    blobs.put(id, new ArrayList<>());
    return new BlobWriter() {
      @Override
      public String blobId() {
        return id;
      }

      @Override
      @SuppressWarnings("NonAtomicVolatileUpdate") // one blob is written at a time
      public CompletionStage<Void> append(byte[] bytes, int length) {
        if (appendsUntilFull-- <= 0) {
          return CompletableFuture.failedFuture(new StoreException(Failure.UNAVAILABLE));
        }
        var chunks = blobs.get(id);
        if (chunks != null) {
          chunks.add(Arrays.copyOf(bytes, length));
        }
        return CompletableFuture.completedFuture(null);
      }

      @Override
      public CompletionStage<Void> append(SharedArray chunk) {
        if (chunk.sum() != ShardSums.Sum.ofCell(chunk.bytes, chunk.length)) {
          throw new IllegalArgumentException("a chunk came with a wrong checksum");
        }
        return BlobWriter.super.append(chunk);
      }

      @Override
      public boolean usesSums() {
        return true;
      }

      @Override
      public CompletionStage<Void> finish() {
        return appendsUntilFull < 0
            ? CompletableFuture.failedFuture(new StoreException(Failure.UNAVAILABLE))
            : CompletableFuture.completedFuture(null);
      }

      @Override
      public void abandon() {
        blobs.remove(id);
      }
    };
  }

  @Override
  public BlobReader open(Scope scope, String blobId, long storedBytes) {
    return new BlobReader() {
      @Override
      public void expect(StoredRange wanted) {
        announced.add(this);
      }

      @Override
      public CompletionStage<Reading> read(int chunk, StoredRange wanted) {
        return from(0, chunk).thenCombine(gate.apply(chunk), (reading, _) -> reading);
      }

      @Override
      public CompletionStage<byte[]> readRange(StoredRange range) {
        bytesRead.addAndGet(range.length());
        return CompletableFuture.supplyAsync(
            () -> range.copyFrom(blobs.get(blobId).get(range.firstChunk())));
      }

      private CompletionStage<Reading> from(int copy, int chunk) {
        if (copy > others.size()) {
          return CompletableFuture.failedFuture(StorageFailures.lost());
        }
        reads.incrementAndGet();
        var chunks = (copy == 0 ? blobs : others.get(copy - 1)).get(blobId);
        if (chunks == null) {
          return from(copy + 1, chunk);
        }
        var array = chunks.get(chunk).clone();
        bytesRead.addAndGet(array.length);
        return CompletableFuture.completedFuture(
            new Reading() {
              @Override
              public byte[] bytes() {
                return array;
              }

              @Override
              public void proved() {
                events.add("proved " + copy);
              }

              @Override
              public CompletionStage<Reading> another() {
                events.add("damaged " + copy);
                return from(copy + 1, chunk);
              }
            });
      }

      // At most three segments, as at the end of a cell.
      @Override
      public int readCached(long from, byte[] into, int length) {
        if (from + length > cachedBytes || !blobs.containsKey(blobId)) {
          return 0;
        }
        var whole = new ByteArrayOutputStream();
        blobs.get(blobId).forEach(whole::writeBytes);
        int read = Math.min(length, 3 * Segments.STORED_BYTES);
        System.arraycopy(whole.toByteArray(), (int) from, into, 0, read);
        return read;
      }
    };
  }

  @Override
  public CompletionStage<Void> delete(Scope scope, List<String> blobIds) {
    blobIds.forEach(blobs::remove);
    return CompletableFuture.completedFuture(null);
  }
}
