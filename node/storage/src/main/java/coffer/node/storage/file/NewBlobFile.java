package coffer.node.storage.file;

import coffer.node.storage.BlobId;
import coffer.node.storage.BlobStore;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.ShardSums;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The file of a blob that is being written. Not thread-safe. Direct writes take whole blocks only:
 * the bytes after the last one wait for the next chunk, and the end of the file is written through
 * the page cache.
 */
public final class NewBlobFile implements AutoCloseable {
  /** Long enough that a seek counts for little. A stalled upload holds as much in advance. */
  private static final int ALLOCATED_CHUNKS = 16;

  /** After this much has been copied, the checksum still finds it in the core's cache. */
  private static final int SUM_BYTES = 64 * 1024;

  private final BlobId blob;
  private final Path path;
  private final FileChannel channel;
  private final WriteMode mode;
  private final BlockBuffers buffers;
  private final byte[] rest = new byte[BlockBuffers.BLOCK_BYTES];
  private int restBytes;
  private long written;

  /** The length that the file had when it was last flushed. */
  private long flushedLength;

  /** The part that the kernel has been asked to write. */
  private long begun;

  private int[] sums = new int[1];

  /** Where each append ends. Only those of a spool can be shorter than a chunk before the end. */
  private long[] ends = new long[1];

  private int chunks;

  /**
   * @param path of an empty file
   */
  NewBlobFile(BlobId blob, Path path, WriteMode mode, BlockBuffers buffers) throws IOException {
    this.blob = blob;
    this.path = path;
    this.mode = mode;
    this.buffers = buffers;
    this.channel = mode.open(path);
  }

  /**
   * Call before each chunk of a blob whose length is known. Files that grow side by side then still
   * get long extents.
   */
  public void allocateAhead(long storedBytes) {
    long from = written + restBytes;
    long length = Math.min(storedBytes - from, (long) ALLOCATED_CHUNKS * BlobStore.CHUNK_BYTES);
    if (chunks % ALLOCATED_CHUNKS == 0 && length > BlobStore.CHUNK_BYTES) {
      EarlyWrites.allocate(path, from, length);
    }
  }

  /** Appends the next chunk. */
  public void append(byte[] chunk, int length) throws IOException {

    beginWrites();
    var sum = new CRC32C();
    var buffer = buffers.take().put(rest, 0, restBytes);
    try {
      for (int from = 0; from < length; from += mode.pieceBytes) {
        int piece = Math.min(mode.pieceBytes, length - from);
        for (int at = from; at < from + piece; at += SUM_BYTES) {
          int step = Math.min(SUM_BYTES, from + piece - at);
          buffer.put(chunk, at, step);
          sum.update(chunk, at, step);
        }
        write(channel, buffer.flip(), mode.blockBytes);
        buffer.compact();
      }
      restBytes = buffer.flip().remaining();
      buffer.get(rest, 0, restBytes);
    } finally {
      buffers.give(buffer);
    }
    if (chunks == sums.length) {
      sums = Arrays.copyOf(sums, 2 * chunks);
      ends = Arrays.copyOf(ends, 2 * chunks);
    }
    ends[chunks] = written + restBytes;
    sums[chunks] = (int) sum.getValue();
    chunks++;
  }

  /** Reads the bytes of an append back, and verifies them. */
  public byte[] reread(int chunk) throws IOException {
    long from = Objects.checkIndex(chunk, chunks) == 0 ? 0 : ends[chunk - 1];
    int length = (int) (ends[chunk] - from);
    var bytes = new byte[Math.clamp(written - from, 0, length)];
    try (var file = FileChannel.open(path)) {
      boolean filled = BlobFooter.fill(file, bytes, from);
      var whole = bytes.length == length ? bytes : withRest(bytes, from, length);
      if (!filled || BlobFooter.sum(whole, whole.length) != sums[chunk]) {
        throw new ChunkStoreException(Kind.DAMAGED, "the new file of blob " + blob + " is damaged");
      }
      return whole;
    }
  }

  private byte[] withRest(byte[] start, long from, int length) {
    var whole = Arrays.copyOf(start, length);
    System.arraycopy(
        rest, (int) Math.max(0, from - written), whole, start.length, whole.length - start.length);
    return whole;
  }

  /**
   * A single chunk is written by the final flush alone, and a spool of less may never reach the
   * disk.
   */
  private void beginWrites() {
    long whole = written - written % BlockBuffers.BLOCK_BYTES;
    if (mode == WriteMode.CACHED && whole > begun && written >= BlobStore.CHUNK_BYTES) {
      EarlyWrites.start(path, begun, whole - begun);
      begun = whole;
    }
  }

  /** Writes the whole blocks of the buffer; the rest remains in it. */
  private void write(FileChannel to, ByteBuffer bytes, int blockBytes) throws IOException {
    int end = bytes.limit();
    bytes.limit(end - end % blockBytes);
    while (bytes.hasRemaining()) {
      written += to.write(bytes, written);
    }
    bytes.limit(end);
  }

  /**
   * Writes the footer, makes the content durable, and returns where the file is.
   *
   * @param shards for a shard, which is refused unless it has its sum
   */
  public Path complete(Optional<ShardSums> shards) throws IOException {
    var footer =
        new BlobFooter(blob, written + restBytes, Arrays.copyOf(sums, chunks), shards).bytes();
    var end = ByteBuffer.allocate(restBytes + footer.remaining());
    end.put(rest, 0, restBytes).put(footer).flip();
    if (mode == WriteMode.DIRECT) {
      try (var cached = WriteMode.CACHED.open(path)) {
        write(cached, end, 1);
        flush(cached);
      }
    } else {
      write(channel, end, 1);
      flush(channel);
    }
    channel.close();
    return path;
  }

  private void flush(FileChannel through) throws IOException {
    through.force(false);
    flushedLength = written;
  }

  /** The length of the chunks that a reader would find in what has been flushed. */
  public long flushedBytes() {
    return Math.max(0, flushedLength - BlobFooter.Form.of(blob).bytesIn(flushedLength));
  }

  /** Deletes the file, unless it was finished. */
  @Override
  public void close() throws IOException {
    channel.close();
    Files.deleteIfExists(path);
  }
}
