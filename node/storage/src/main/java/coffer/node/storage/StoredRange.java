package coffer.node.storage;

import java.util.Arrays;

/** The stored bytes {@code [from, to)} of a blob; at least one. */
public record StoredRange(long from, long to) {
  private static final long CHUNK = BlobStore.CHUNK_BYTES;

  public StoredRange {
    if (from < 0 || to <= from) {
      throw new IllegalArgumentException("not a range: " + from + " to " + to);
    }
  }

  /** The number of its bytes, for a range that fits into an array. */
  public int length() {
    return Math.toIntExact(to - from);
  }

  /** Where it begins within its first chunk. */
  public int offsetInChunk() {
    return (int) (from % CHUNK);
  }

  /** Copies a range that lies within one chunk out of that chunk. */
  public byte[] copyFrom(byte[] chunk) {
    if (offsetInChunk() + length() > chunk.length) {
      throw new ChunkStoreException(
          ChunkStoreException.Kind.MISSING, "a range beyond the end of its chunk");
    }
    return Arrays.copyOfRange(chunk, offsetInChunk(), offsetInChunk() + length());
  }

  public int firstChunk() {
    return Math.toIntExact(from / CHUNK);
  }

  public int lastChunk() {
    return Math.toIntExact((to - 1) / CHUNK);
  }

  /** The part that lies in the chunks from {@code first} to {@code last}, inclusive. */
  public StoredRange within(int first, int last) {
    return new StoredRange(Math.max(from, first * CHUNK), Math.min(to, (last + 1L) * CHUNK));
  }

  public boolean overlaps(long offset, int length) {
    return offset < to && offset + length > from;
  }
}
