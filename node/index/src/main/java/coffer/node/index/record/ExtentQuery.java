package coffer.node.index.record;

import coffer.kms.envelope.SealedKey;

/**
 * The request for a page of a {@link PagedObject}. It names the extents by their group, so it is
 * answered after a rename too.
 *
 * @param sealedKey the key that was in the object's row, for when that row is gone
 */
public record ExtentQuery(StreamOwner owner, String group, SealedKey sealedKey, Span span) {
  /**
   * An estimate of the heap that an extent takes without its data, with its entries in maps and
   * lists.
   */
  public static final int EXTENT_BYTES = 768;

  /**
   * The extents of a page, of which there is at least one. Offsets are those of the plaintext, and
   * count from the start of the first extent.
   *
   * @param dataFrom extents that end at this offset or before it come without their inline data
   * @param until the page ends with the extent that reaches this offset
   * @param heapBytes the page ends with the extent that brings it to this size
   */
  public record Span(int firstNumber, int lastNumber, long dataFrom, long until, int heapBytes) {
    public static Span withoutData(int firstNumber, int lastNumber, int heapBytes) {
      return new Span(firstNumber, lastNumber, Long.MAX_VALUE, Long.MAX_VALUE, heapBytes);
    }
  }
}
