package coffer.node.backup;

import coffer.node.backup.PackDirectory.Pack;
import coffer.node.backup.PackDirectory.Piece;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.BackupPlace.Content;
import coffer.node.backup.place.PlaceFiles;
import coffer.node.blob.disk.ChunkLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The writer of packs. Chunks are collected in memory; full packs are written on threads of their
 * own, and listed every {@value #LISTED} packs, so that a backup that was interrupted is continued
 * from there. Used by one thread.
 */
final class PackWriter implements AutoCloseable {
  private static final int PACK_BYTES = 32 * ChunkLayout.CHUNK_BYTES;
  private static final int PARALLEL = 2;
  private static final int LISTED = 32;
  private static final byte[] NO_BUFFER = {};

  private final BackupPlace place;
  private final ExecutorService threads =
      Executors.newFixedThreadPool(
          PARALLEL, Thread.ofPlatform().daemon().name("coffer-pack-", 0).factory());

  /** The lengths of the packs that are written, by file. */
  private final Map<String, Long> written = new ConcurrentHashMap<>();

  private final List<Future<Pack>> writing = new ArrayList<>();
  private List<Pack> unlisted = new ArrayList<>();

  /** Arrays of packs that are written. */
  private final Queue<byte[]> free = new ConcurrentLinkedQueue<>();

  private byte[] buffer = NO_BUFFER;
  private int length;
  private List<Piece> pieces = new ArrayList<>();

  PackWriter(BackupPlace place) {
    this.place = place;
  }

  /**
   * Adds a chunk. Those of a blob come in order.
   *
   * @param storedBytes length of the blob
   */
  void add(String blob, long storedBytes, int chunk, byte[] bytes, int offset, int count)
      throws IOException {
    if (length + count > PACK_BYTES) {
      writePack();
      // Only whole blobs may be listed: a list must not have the beginning of one alone.
      if (chunk == 0 && unlisted.size() + writing.size() >= LISTED) {
        list();
      }
    }
    if (buffer.length == 0) {
      var reused = free.poll();
      buffer = reused == null ? new byte[PACK_BYTES] : reused;
    }
    System.arraycopy(bytes, offset, buffer, length, count);
    var last = pieces.isEmpty() ? null : pieces.getLast();
    long high = HexFormat.fromHexDigitsToLong(blob, 0, 16);
    long low = HexFormat.fromHexDigitsToLong(blob, 16, 32);
    if (last != null && last.high() == high && last.low() == low) {
      pieces.set(
          pieces.size() - 1,
          new Piece(
              high, low, storedBytes, last.firstChunk(), last.offset(), last.bytes() + count));
    } else {
      pieces.add(new Piece(high, low, storedBytes, chunk, length, count));
    }
    length += count;
  }

  private void writePack() throws IOException {
    if (length == 0) {
      return;
    }
    while (writing.size() >= PARALLEL) {
      unlisted.add(done(writing.removeFirst()));
    }
    var full = buffer;
    int bytes = length;
    var listed = List.copyOf(pieces);
    writing.add(threads.submit(() -> write(full, bytes, listed)));
    buffer = NO_BUFFER;
    length = 0;
    pieces = new ArrayList<>();
  }

  private Pack write(byte[] bytes, int count, List<Piece> listed) throws IOException {
    var digest = Manifest.digest();
    digest.update(bytes, 0, count);
    var pack =
        new Pack(
            UUID.randomUUID().toString().replace("-", ""),
            count,
            HexFormat.of().formatHex(digest.digest()),
            listed);
    place.write(pack.file(), Content.of(bytes, count));
    written.put(pack.file(), pack.bytes());
    free.add(bytes);
    return pack;
  }

  private static Pack done(Future<Pack> writing) throws IOException {
    try {
      return writing.get();
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof IOException cause) {
        throw cause;
      }
      throw new IOException("a pack was not written", failed.getCause());
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", stopping);
    }
  }

  private void list() throws IOException {
    while (!writing.isEmpty()) {
      unlisted.add(done(writing.removeFirst()));
    }
    if (!unlisted.isEmpty()) {
      PackDirectory.write(place, unlisted);
      unlisted = new ArrayList<>();
    }
  }

  /** Returns when all chunks are durable and listed. */
  void finish() throws IOException {
    writePack();
    list();
  }

  /** Length of the packs written so far. */
  long bytes() {
    return written.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Whether a later listing of the place has all packs that were written. */
  boolean isStoredIn(PlaceFiles later) {
    return written.entrySet().stream().allMatch(pack -> later.has(pack.getKey(), pack.getValue()));
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
