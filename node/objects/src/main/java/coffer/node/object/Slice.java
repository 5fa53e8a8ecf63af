package coffer.node.object;

import coffer.kms.envelope.Segments;
import coffer.kms.envelope.StreamDecryptor;
import coffer.kms.envelope.TamperedException;
import coffer.node.index.record.Extent;
import coffer.node.object.extent.PlacedExtent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.apache.pekko.util.ByteString;

/** A range of the plaintext of one extent. */
record Slice(Extent extent, long from, long length) {

  /** The slices of the bytes {@code [from, from + length)} of the concatenated extents. */
  static List<Slice> of(List<Extent> extents, long from, long length) {
    return extents.size() == 1
        ? List.of(new Slice(extents.getFirst(), from, length))
        : within(PlacedExtent.from(0, 0, extents), from, length);
  }

  /** The slices of an object's bytes {@code [from, from + length)} that are in these extents. */
  static List<Slice> within(List<PlacedExtent> extents, long from, long length) {
    var slices = new ArrayList<Slice>();
    for (var placed : extents) {
      long sliceFrom = Math.max(from, placed.start());
      long sliceEnd = Math.min(from + length, placed.end());
      if (sliceFrom < sliceEnd) {
        slices.add(new Slice(placed.extent(), sliceFrom - placed.start(), sliceEnd - sliceFrom));
      }
    }
    return slices;
  }

  /** The rest after the first bytes. */
  Slice drop(long bytes) {
    return new Slice(extent, from + bytes, length - bytes);
  }

  /** At most the first bytes. */
  Slice take(long bytes) {
    return new Slice(extent, from, Math.min(length, bytes));
  }

  /** The segments that overlap the slice. */
  Segments.Range segments(StreamDecryptor decryptor) {
    return decryptor.segments().range(extent.plainLength(), from, length);
  }

  /** Decrypts the slice's part of some consecutive segments into a new array. */
  ByteString decrypt(StreamDecryptor decryptor, byte[] stored, long storedFirst, int storedCount)
      throws TamperedException {
    return decrypt(decryptor, stored, storedFirst, storedCount, byte[]::new);
  }

  /**
   * Decrypts the slice's part of some consecutive segments into one array.
   *
   * @param stored begins with the segment {@code storedFirst}
   * @param storedCount number of segments in it, unless the extent ends before
   * @param arrays gives an array of the length, all of which is overwritten
   */
  ByteString decrypt(
      StreamDecryptor decryptor,
      byte[] stored,
      long storedFirst,
      int storedCount,
      IntFunction<byte[]> arrays)
      throws TamperedException {
    long plainLength = extent.plainLength();
    var segments = decryptor.segments();
    var range = segments(decryptor);
    long first = Math.max(range.firstIndex(), storedFirst);
    long last = Math.min(range.lastIndex(), storedFirst + storedCount - 1);
    long begin = Math.max(from, first * segments.plainBytes());
    long end = Math.min(from + length, (last + 1) * segments.plainBytes());
    var plain = arrays.apply((int) (end - begin));
    for (long index = first; index <= last; index++) {
      int offset = (int) (Segments.storedOffset(index) - Segments.storedOffset(storedFirst));
      int sealed = segments.storedLengthOf(index, plainLength);
      if (offset + sealed > stored.length) {
        throw new TamperedException("truncated chunk");
      }
      boolean lastOfAll = segments.isLast(index, plainLength);
      long start = index * segments.plainBytes();
      if (start >= begin && start + sealed - segments.tagBytes() <= end) {
        decryptor.open(index, stored, offset, sealed, lastOfAll, plain, (int) (start - begin));
      } else {
        // The range covers only part of the segment, which is authenticated as a whole all the
        // same.
        var segment = decryptor.open(index, stored, offset, sealed, lastOfAll);
        int skip = (int) Math.max(0, begin - start);
        int to = (int) (start + skip - begin);
        System.arraycopy(
            segment, skip, plain, to, Math.min(segment.length - skip, plain.length - to));
      }
    }
    return ByteString.fromArrayUnsafe(plain);
  }
}
