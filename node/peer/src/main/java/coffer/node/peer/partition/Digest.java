package coffer.node.peer.partition;

import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.PieceId;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A summary of a set of blobs: their number and the XOR of their ids. It follows each change
 * without a look at the others. Ids have 72 random bits that no client chooses, so sets with equal
 * digests are equal.
 */
public record Digest(long count, long high, long low) {
  public static final Digest EMPTY = new Digest(0, 0, 0);

  /** The digest of one blob, or of one piece. */
  public static Digest of(String pieceId) {
    var blob = new Digest(1, Partitions.high(pieceId), Partitions.low(pieceId));
    return pieceId.length() == PieceId.BLOB_DIGITS ? blob : blob.as(PieceId.parse(pieceId));
  }

  /**
   * From the digest of some blobs, that of one piece of each: the piece with the code and number of
   * {@code like}. Applied to that, it gives the digest of the blobs back.
   *
   * <p>Each kind of piece adds a multiple of the low half to the high one, in GF(2^64), which
   * commutes with XOR. The factors look random, so that no few kinds add up to others.
   */
  public Digest as(PieceId like) {
    int kind =
        switch (like) {
          case PieceId.Copy copy -> copy.number();
          case PieceId.Shard(var _, var code, int number) ->
              code.data() << 16 | code.parity() << 8 | number;
        };
    return kind == 0 || low == 0 ? this : new Digest(count, high ^ product(low, factor(kind)), low);
  }

  /** The finisher of SplitMix64. Sums of digests are stored, so it must never change. */
  private static long factor(long kind) {
    long mixed = (kind ^ (kind >>> 30)) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
    return mixed ^ (mixed >>> 31);
  }

  /** Modulo x^64 + x^4 + x^3 + x + 1. */
  private static long product(long one, long other) {
    long product = 0;
    for (int bit = Long.SIZE - 1; bit >= 0; bit--) {
      product = (product << 1) ^ ((product >> 63) & 0x1b) ^ (-(other >>> bit & 1) & one);
    }
    return product;
  }

  public Digest plus(Digest other) {
    return other == EMPTY
        ? this
        : new Digest(count + other.count, high ^ other.high, low ^ other.low);
  }

  public Digest minus(Digest other) {
    return other == EMPTY
        ? this
        : new Digest(count - other.count, high ^ other.high, low ^ other.low);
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
