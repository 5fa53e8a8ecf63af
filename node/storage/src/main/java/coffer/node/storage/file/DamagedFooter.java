package coffer.node.storage.file;

import coffer.node.storage.BlobId;
import coffer.node.storage.BlobStore;
import coffer.node.storage.StoredRange;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * What is left of the {@link BlobFooter} of a copy. A footer vouches for the chunks twice: by their
 * checksums, and by its own checksum at its end, which covers those. Either can outlast damage.
 */
public final class DamagedFooter {
  private final BlobId copy;
  private final long storedBytes;
  private final int[] sums;
  private int chunks;

  /**
   * @param storedBytes the blob's length according to the index
   */
  public DamagedFooter(BlobId copy, long storedBytes) {
    this.copy = copy;
    this.storedBytes = storedBytes;
    sums = new int[Math.toIntExact(Math.ceilDiv(storedBytes, BlobStore.CHUNK_BYTES))];
  }

  /** Where the footer lies in the copy's file. */
  public StoredRange range() {
    return new StoredRange(storedBytes, storedBytes + expected().length);
  }

  /** Takes the next chunk of the file, from the first on. */
  public void add(byte[] chunk) {
    sums[chunks++] = BlobFooter.sum(chunk, chunk.length);
  }

  /** Whether the bytes of {@link #range} prove that the chunks which were added are unchanged. */
  public boolean isProvedBy(byte[] found) {
    var expected = expected();
    int sumsEnd = sums.length * Integer.BYTES;
    int last = expected.length - Integer.BYTES;
    if (Arrays.equals(found, last, found.length, expected, last, expected.length)) {
      return true;
    }
    // A footer that is intact, but not the expected one, belongs to another blob.
    return ByteBuffer.wrap(found).getInt(last) != BlobFooter.sum(found, last)
        && Arrays.equals(found, 0, sumsEnd, expected, 0, sumsEnd);
  }

  private byte[] expected() {
    return new BlobFooter(copy, storedBytes, sums, Optional.empty()).bytes().array();
  }
}
