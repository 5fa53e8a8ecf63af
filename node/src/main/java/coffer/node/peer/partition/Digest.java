package coffer.node.peer.partition;

import java.util.HexFormat;
import java.util.Optional;

/**
 * A summary of a set of blobs: their number and the XOR of their ids. It follows each change
 * without a look at the others. Ids have 72 random bits that no client chooses, so sets with equal
 * digests are equal.
 */
public record Digest(long count, long high, long low) {
  public static final Digest EMPTY = new Digest(0, 0, 0);

  /** The digest of one blob. */
  public static Digest of(String blobId) {
    return new Digest(1, Partitions.high(blobId), Partitions.low(blobId));
  }

  public Digest plus(Digest other) {
    return new Digest(count + other.count, high ^ other.high, low ^ other.low);
  }

  public Digest minus(Digest other) {
    return new Digest(count - other.count, high ^ other.high, low ^ other.low);
  }

  /**
   * For the difference of two digests: the blob that only one side has, if it is a single one.
   * Several blobs can look like one that does not exist, so look the id up before believing it.
   */
  public Optional<String> single() {
    var hex = HexFormat.of();
    return Math.abs(count) == 1
        ? Optional.of(hex.toHexDigits(high) + hex.toHexDigits(low))
        : Optional.empty();
  }
}
