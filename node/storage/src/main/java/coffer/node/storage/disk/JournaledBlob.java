package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.catalogue.Entry;
import coffer.node.storage.journal.Place;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A packed blob with chunks in the journal, or one that is being written. Guarded by {@link
 * PackedBlobs}.
 *
 * <p>The header of its journal records, big-endian: {@code key of the piece (16 or 19) | chunk
 * number (u32) | number of chunks (u32)}.
 */
final class JournaledBlob {
  private static final int NUMBERS_BYTES = 2 * Integer.BYTES;

  private enum State {
    WRITING,
    WHOLE,
    DELETED
  }

  private final BlobId id;

  /** The journal position of each chunk; null when it is in a table or not yet written. */
  private final @Nullable Place[] places;

  /** The table that each chunk was moved to; 0 before. */
  private final long[] files;

  private int lastBytes;
  private State state = State.WRITING;
  private volatile boolean begun;

  JournaledBlob(BlobId id, int chunks) {
    this.id = id;
    this.places = new @Nullable Place[chunks];
    this.files = new long[chunks];
  }

  /**
   * Restores a blob from its row, some of whose chunks were moved to tables before the others were
   * written.
   */
  JournaledBlob(BlobId id, int chunks, PackedRow row) {
    this(id, chunks);
    System.arraycopy(row.files(), 0, files, 0, row.chunks());
    lastBytes = row.lastBytes();
  }

  static byte[] head(BlobId blob, int chunk, int chunks) {
    return ByteBuffer.allocate(blob.bytes().length + NUMBERS_BYTES)
        .put(blob.bytes())
        .putInt(chunk)
        .putInt(chunks)
        .array();
  }

  /** A decoded header of a record. */
  record Head(BlobId blob, int chunk, int chunks) {
    static Head of(ByteBuffer bytes) {
      var blob = new byte[bytes.remaining() - NUMBERS_BYTES];
      bytes.get(blob);
      return new Head(BlobId.of(blob), bytes.getInt(), bytes.getInt());
    }
  }

  BlobId id() {
    return id;
  }

  /** Notes that this blob has taken the place of any earlier replica. */
  void begin() {
    begun = true;
  }

  /** Any thread may ask. */
  boolean isBegun() {
    return begun;
  }

  int chunks() {
    return places.length;
  }

  void placed(int chunk, Place place) {
    places[chunk] = place;
    if (chunk + 1 == places.length) {
      lastBytes = place.bodyBytes();
    }
  }

  @Nullable Place place(int chunk) {
    return chunk >= 0 && chunk < places.length ? places[chunk] : null;
  }

  long file(int chunk) {
    return chunk >= 0 && chunk < files.length ? files[chunk] : 0;
  }

  /** The chunks in a journal file. */
  int[] chunksIn(long file) {
    return IntStream.range(0, places.length)
        .filter(
            chunk -> {
              var place = places[chunk];
              return place != null && place.file() == file;
            })
        .toArray();
  }

  /** The blob's row after the chunks of a journal file, but for lost ones, were moved. */
  PackedRow rowAfter(long number, Set<PackedTables.Chunk> lost) {
    var after = files.clone();
    for (int chunk : chunksIn(number)) {
      if (!lost.contains(new PackedTables.Chunk(id, chunk))) {
        after[chunk] = number;
      }
    }
    return new PackedRow(Arrays.stream(after).allMatch(file -> file != 0), lastBytes, after);
  }

  /** Applies a row that is durable, before the journal file is removed. */
  void moved(long file, PackedRow row) {
    for (int chunk : chunksIn(file)) {
      places[chunk] = null;
    }
    System.arraycopy(row.files(), 0, files, 0, files.length);
  }

  /** Whether the row alone describes the blob completely. */
  boolean isSettled() {
    return Arrays.stream(places).allMatch(Objects::isNull)
        && (state == State.WHOLE || Arrays.stream(files).allMatch(file -> file != 0));
  }

  boolean allThere() {
    return IntStream.range(0, files.length)
        .allMatch(chunk -> files[chunk] != 0 || places[chunk] != null);
  }

  /** The tables that hold chunks of it. */
  long[] files() {
    return files.clone();
  }

  boolean isWhole() {
    return state == State.WHOLE && allThere();
  }

  Entry entry() {
    long bytes = (chunks() - 1L) * ChunkLayout.CHUNK_BYTES + lastBytes;
    return isWhole()
        ? new Entry(id, chunks(), bytes - PackedShard.sumsBytes(id))
        : new Entry(id, 0, 0);
  }

  boolean isDeleted() {
    return state == State.DELETED;
  }

  void whole() {
    state = State.WHOLE;
  }

  void deleted() {
    state = State.DELETED;
  }
}
