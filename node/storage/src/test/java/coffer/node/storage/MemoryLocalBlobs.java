package coffer.node.storage;

import coffer.node.peer.partition.Catalogue;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.partition.MemoryCatalogue;
import coffer.node.peer.placement.PieceId;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.disk.LocalBlobs;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** An in-memory implementation of {@link coffer.node.storage.disk.LocalBlobs}. */
public final class MemoryLocalBlobs implements LocalBlobs {
  public final NavigableMap<String, List<byte[]>> blobs = new ConcurrentSkipListMap<>();
  public final Set<String> damaged = ConcurrentHashMap.newKeySet();

  /** By piece, a single chunk that is damaged. */
  public final Map<String, Integer> damagedChunks = new ConcurrentHashMap<>();

  /** The cells of shards whose file has lost its footer. They can only be read unchecked. */
  public final Map<String, List<byte[]>> footerless = new ConcurrentHashMap<>();

  public final AtomicInteger footerlessReads = new AtomicInteger();

  public final Set<String> open = ConcurrentHashMap.newKeySet();

  /** The ids made since the process began; a test clears them for a restart. */
  public final Set<String> made = ConcurrentHashMap.newKeySet();

  public final Map<String, ShardSums> sums = new ConcurrentHashMap<>();

  /** One by default; siblings are not kept apart. */
  public volatile int drives = 1;

  public volatile int drivesAbsent;
  public volatile boolean full;
  public volatile boolean writeFault;
  public volatile boolean fullAtEnd;
  public volatile Predicate<String> fullFor = _ -> false;
  public volatile List<String> fullDrives = List.of();
  public final List<Runnable> serviceListeners = new CopyOnWriteArrayList<>();
  private final SecureRandom random = new SecureRandom();
  private final Violations violations = new Violations();
  private final Clock clock;

  public MemoryLocalBlobs(Clock clock) {
    this.clock = clock;
  }

  @Override
  public Violations violations() {
    return violations;
  }

  @Override
  public boolean mayHoldUnflushed() {
    return writeFault;
  }

  @Override
  public BlobWriter receive(String blobId, OptionalLong storedBytes) {
    return blobs.containsKey(blobId) ? new Kept(blobId) : begin(blobId, storedBytes);
  }

  /** The writer of a blob that is already complete. */
  private record Kept(String blobId) implements BlobWriter {
    @Override
    public CompletionStage<Void> append(byte[] bytes, int length) {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Void> finish() {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Void> finish(ShardSums sums) {
      return finish();
    }

    @Override
    public void abandon() {}
  }

  @Override
  public BlobWriter begin(String blobId, OptionalLong storedBytes) {
    BlobId.parse(blobId);
    open.add(blobId);
    var chunks = new ArrayList<byte[]>();
    return new BlobWriter() {
      @Override
      public String blobId() {
        return blobId;
      }

      @Override
      public CompletionStage<Void> append(byte[] bytes, int length) {
        if (full || fullFor.test(blobId)) {
          return failed(Kind.FULL);
        }
        chunks.add(Arrays.copyOf(bytes, length));
        return CompletableFuture.completedFuture(null);
      }

      @Override
      public CompletionStage<byte[]> reread(int chunk) {
        return CompletableFuture.completedFuture(chunks.get(chunk).clone());
      }

      @Override
      public CompletionStage<Void> finish() {
        if (fullAtEnd) {
          return failed(Kind.FULL);
        }
        open.remove(blobId);
        blobs.put(blobId, chunks);
        footerless.remove(blobId);
        damaged.remove(blobId);
        damagedChunks.remove(blobId);
        return CompletableFuture.completedFuture(null);
      }

      @Override
      public CompletionStage<Void> finish(ShardSums all) {
        var sum = new ShardSums.Sum();
        chunks.forEach(cell -> sum.add(cell, cell.length));
        if (sum.value() != all.sums()[PieceId.parse(blobId).number()]) {
          return failed(Kind.DAMAGED);
        }
        sums.put(blobId, all);
        return finish();
      }

      @Override
      public void abandon() {
        open.remove(blobId);
        if (blobs.get(blobId) == chunks) {
          blobs.remove(blobId);
        }
      }
    };
  }

  @Override
  public BlobWriter replace(String blobId, OptionalLong storedBytes) {
    return begin(blobId, storedBytes);
  }

  @Override
  public String newBlobId(OptionalLong storedBytes) {
    var blobId = BlobId.create(BlobId.laneFor(storedBytes), clock, random).hex();
    made.add(blobId);
    return blobId;
  }

  @Override
  public boolean mayBeNew(String blobId) {
    return made.contains(blobId);
  }

  @Override
  public CompletionStage<byte[]> read(String blobId, int chunk) {
    var chunks = blobs.getOrDefault(blobId, footerless.get(blobId));
    return chunks == null || chunk >= chunks.size()
        ? failed(Kind.MISSING)
        : CompletableFuture.completedFuture(chunks.get(chunk).clone());
  }

  @Override
  public CompletionStage<byte[]> read(String blobId, int chunk, ReadTarget into) {
    return read(blobId, chunk);
  }

  @Override
  public CompletionStage<byte[]> readRange(String blobId, StoredRange range) {
    if (footerless.containsKey(blobId)) {
      footerlessReads.incrementAndGet();
    }
    return LocalBlobs.super.readRange(blobId, range);
  }

  @Override
  public boolean readCached(String blobId, long from, byte[] into, int length) {
    return false;
  }

  @Override
  public CompletionStage<byte[]> readVerified(String blobId, int chunk) {
    return damaged.contains(blobId)
            || footerless.containsKey(blobId)
            || damagedChunks.getOrDefault(blobId, -1) == chunk
        ? failed(Kind.DAMAGED)
        : read(blobId, chunk);
  }

  @Override
  public CompletionStage<int[]> held(List<String> blobIds) {
    return CompletableFuture.completedFuture(
        blobIds.stream().mapToInt(id -> blobs.getOrDefault(id, List.of()).size()).toArray());
  }

  @Override
  public CompletionStage<Void> delete(List<String> blobIds) {
    blobIds.forEach(blobs::remove);
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public CompletionStage<Void> deleteAll(List<String> blobIds) {
    blobIds.forEach(blobId -> piecesOf(blobId).clear());
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public CompletionStage<List<HeldBlob>> pieces(List<String> blobIds) {
    return CompletableFuture.completedFuture(
        blobIds.stream()
            .distinct()
            .flatMap(blobId -> piecesOf(blobId).entrySet().stream())
            .filter(piece -> !piece.getValue().isEmpty())
            .map(
                piece ->
                    new HeldBlob(
                        piece.getKey(),
                        piece.getValue().size(),
                        piece.getValue().stream().mapToLong(chunk -> chunk.length).sum()))
            .toList());
  }

  @Override
  public CompletionStage<ShardSums> sums(String shardId) {
    return blobs.containsKey(shardId)
        ? CompletableFuture.completedFuture(sums.get(shardId))
        : failed(Kind.MISSING);
  }

  @Override
  public int vacancies(String pieceId, Set<String> surplus) {
    var piece = PieceId.parse(pieceId);
    return drives
        - (int)
            piecesOf(piece.blobId()).keySet().stream()
                .filter(held -> !surplus.contains(held))
                .filter(held -> PieceId.parse(held).isSiblingOf(piece))
                .count();
  }

  @Override
  public List<String> fullDrives() {
    return fullDrives;
  }

  @Override
  public void onServiceChange(Runnable listener) {
    serviceListeners.add(listener);
  }

  @Override
  public int drives() {
    return drives;
  }

  @Override
  public int drivesAbsent() {
    return drivesAbsent;
  }

  @Override
  public Catalogue catalogue() {
    return new MemoryCatalogue(
        blobs.entrySet().stream()
            .map(blob -> new HeldBlob(blob.getKey(), blob.getValue().size(), 0))
            .toList());
  }

  @Override
  public boolean isOpen(String blobId) {
    return open.stream().anyMatch(piece -> piece.startsWith(blobId));
  }

  @Override
  public void requireRoom(long bytes) {}

  @Override
  public boolean isRoomScarce() {
    return false;
  }

  /** Returns a view of the pieces of a blob. */
  public Map<String, List<byte[]>> piecesOf(String blobId) {
    return blobs.subMap(blobId, blobId + Character.MAX_VALUE);
  }

  private static <T> CompletionStage<T> failed(Kind kind) {
    return CompletableFuture.failedFuture(new ChunkStoreException(kind, "test"));
  }
}
