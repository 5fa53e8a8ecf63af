package coffer.node.storage;

/** The stored bytes {@code [from, to)} of a blob; at least one. */
public record StoredRange(long from, long to) {
  private static final long CHUNK = BlobStore.CHUNK_BYTES;

  public StoredRange {
    if (from < 0 || to <= from) {
      throw new IllegalArgumentException("not a range: " + from + " to " + to);
    }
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
