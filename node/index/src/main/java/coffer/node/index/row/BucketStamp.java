package coffer.node.index.row;

/**
 * What every call about an object needs of its bucket's row, which may have megabytes.
 *
 * @param fingerprint see {@link BucketCodec#fingerprint}
 */
public record BucketStamp(String id, long fingerprint) {
  public static BucketStamp of(byte[] row) {
    return new BucketStamp(BucketCodec.id(row), BucketCodec.fingerprint(row));
  }
}
