package coffer.node.peer.placement;

import java.util.HexFormat;

/**
 * The partition of a blob: the top 12 bits of {@code (high * K xor low) * K}, where high and low
 * are the halves of its id and K is 2^64 divided by the golden ratio. Stored in keys, so it must
 * never change.
 */
public final class Partitions {
  private static final int BITS = TableSizes.ofJvm().partitionBits();
  private static final long GOLDEN = 0x9e3779b97f4a7c15L;

  /** Partitions are numbered from 0 to one less than this. */
  public static final int COUNT = 1 << BITS;

  private Partitions() {}

  /** The partition of a blob, by its id or that of one of its pieces. */
  public static int of(String blobId) {
    return of(high(blobId), low(blobId));
  }

  /** The partition of an id, given as its first and last 8 bytes, big-endian. */
  public static int of(long high, long low) {
    return (int) ((((high * GOLDEN) ^ low) * GOLDEN) >>> (Long.SIZE - BITS));
  }

  /** The first 8 bytes of an id. */
  public static long high(String blobId) {
    return HexFormat.fromHexDigitsToLong(blobId, 0, 16);
  }

  /** The last 8 bytes of the id of a blob. */
  public static long low(String blobId) {
    return HexFormat.fromHexDigitsToLong(blobId, 16, 32);
  }

  /** How far a pass over all partitions has come, in words. */
  public static String position(int partition) {
    return "partition " + partition + " of " + COUNT;
  }
}
