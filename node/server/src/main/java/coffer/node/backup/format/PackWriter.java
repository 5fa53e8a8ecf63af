package coffer.node.backup.format;

import coffer.node.backup.format.PackDirectory.Pack;
import coffer.node.backup.format.PackDirectory.Piece;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.BackupPlace.Content;
import coffer.node.storage.disk.ChunkLayout;
import coffer.store.checksum.Hashes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;

/**
 * The writer of packs. Chunks are collected outside the heap; full packs are written on threads of
 * their own, and listed at the first end of a blob after {@value #LISTED} packs or a minute, so
 * that a backup that was killed is continued from there. Used by one thread.
 */
public final class PackWriter implements AutoCloseable {
  /**
   * Each piece is followed by its CRC-32C, so that damage to a pack costs only the pieces that it
   * covers.
   */
  static final int CHECKSUM_BYTES = Integer.BYTES;

  static final int PACK_BYTES = 32 * (ChunkLayout.CHUNK_BYTES + CHECKSUM_BYTES);

  /** Tiny blobs would fill the heap with their pieces before they fill a pack. */
  private static final int PACK_PIECES = 1 << 14;

  private static final int PARALLEL = 2;
  private static final int LISTED = 32;
  private static final long LISTED_NS = TimeUnit.MINUTES.toNanos(1);
  private static final ByteBuffer NO_BUFFER = ByteBuffer.allocate(0);

  private final BackupPlace place;
  private final BackupPlace.Visitor written;
  private final PackDirectory.Writer directory;

  private final ExecutorService threads =
      Executors.newFixedThreadPool(
          PARALLEL, Thread.ofPlatform().daemon().name("coffer-pack-", 0).factory());

  private final List<Future<Pack>> writing = new ArrayList<>();

  /** Buffers of packs that are written. */
  private final Queue<ByteBuffer> free = new ConcurrentLinkedQueue<>();

  private final CRC32C pieceChecksum = new CRC32C();
  private ByteBuffer buffer = NO_BUFFER;
  private int length;
  private List<Piece> pieces = new ArrayList<>();
  private int unlisted;
  private long listedAt = System.nanoTime();
  private long packBytes;

  /**
   * @param written receives each pack and each list, once it is durable
   */
  public PackWriter(BackupPlace place, BackupPlace.Visitor written) {
    this.place = place;
    this.written = written;
    directory = new PackDirectory.Writer(place, written);
  }

  /**
   * Adds a chunk. Those of a blob come in order.
   *
   * @param storedBytes length of the blob
   */
  public void add(String blob, long storedBytes, int chunk, byte[] bytes, int offset, int count)
      throws IOException {
    if (length + count + CHECKSUM_BYTES > PACK_BYTES || pieces.size() >= PACK_PIECES) {
      writePack();
    }
    if (chunk == 0
        && (unlisted >= LISTED || directory.isFull() || System.nanoTime() - listedAt > LISTED_NS)) {
      finish();
    }
    if (buffer.capacity() == 0) {
      var reused = free.poll();
      buffer = reused == null ? ByteBuffer.allocateDirect(PACK_BYTES) : reused;
    }
    var last = pieces.isEmpty() ? null : pieces.getLast();
    long high = HexFormat.fromHexDigitsToLong(blob, 0, 16);
    long low = HexFormat.fromHexDigitsToLong(blob, 16, 32);
    if (chunk > 0 && last != null && last.high() == high && last.low() == low) {
      pieces.set(
          pieces.size() - 1,
          new Piece(
              high, low, storedBytes, last.firstChunk(), last.offset(), last.bytes() + count));
      length -= CHECKSUM_BYTES;
    } else {
      pieces.add(new Piece(high, low, storedBytes, chunk, length, count));
      pieceChecksum.reset();
    }
    pieceChecksum.update(bytes, offset, count);
    buffer.put(length, bytes, offset, count).putInt(length + count, (int) pieceChecksum.getValue());
    length += count + CHECKSUM_BYTES;
    packBytes += count;
  }

  private void writePack() throws IOException {
    if (length == 0) {
      return;
    }
    while (writing.size() >= PARALLEL) {
      awaitPack();
    }
    unlisted++;
    var full = buffer;
    int bytes = length;
    var listed = List.copyOf(pieces);
    writing.add(threads.submit(() -> write(full, bytes, listed)));
    buffer = NO_BUFFER;
    length = 0;
    pieces = new ArrayList<>();
  }

  private Pack write(ByteBuffer bytes, int count, List<Piece> listed) throws IOException {
    var digest = Hashes.sha256();
    digest.update(bytes.slice(0, count));
    var pack =
        new Pack(
            UUID.randomUUID().toString().replace("-", ""),
            count,
            HexFormat.of().formatHex(digest.digest()),
            listed);
    place.write(pack.file(), contentOf(bytes.slice(0, count)));
    free.add(bytes);
    return pack;
  }

  private static Content contentOf(ByteBuffer bytes) {
    return new Content() {
      @Override
      public long length() {
        return bytes.capacity();
      }

      @Override
      public byte[] read(long offset, int wanted) {
        var slice = new byte[wanted];
        bytes.get((int) offset, slice);
        return slice;
      }
    };
  }

  private void awaitPack() throws IOException {
    var pack = done(writing.removeFirst());
    directory.add(pack, pack.pieces());
    written.file(pack.file(), pack.bytes());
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

  /** Returns when all chunks are durable and listed. A blob that lacks its end counts for none. */
  public void finish() throws IOException {
    writePack();
    while (!writing.isEmpty()) {
      awaitPack();
    }
    directory.end();
    unlisted = 0;
    listedAt = System.nanoTime();
  }

  /** Length of the chunks added so far, written or not. */
  public long bytes() {
    return packBytes;
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
