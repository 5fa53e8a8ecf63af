package coffer.node.storage;

import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * What every shard of a blob records about all of them. Parity has no tag and repair no key, so
 * this is what a rebuilt shard is checked against.
 *
 * @param blobBytes the stored length of the blob
 * @param sums one {@link Sum} for each shard, by number; not to be modified
 */
public record ShardSums(long blobBytes, int[] sums) {

  public ShardSums {
    if (blobBytes <= 0 || sums.length < 3 || sums.length > Code.WIDTH_MAX) {
      throw new IllegalArgumentException("not the sums of shards");
    }
  }

  /** The checksum of one shard: the CRC32C of its cells' CRC32Cs, each as a big-endian u32. */
  public static final class Sum {
    private final CRC32C all = new CRC32C();

    /** The CRC32C of a cell. */
    public static int ofCell(byte[] cell, int length) {
      var sum = new CRC32C();
      sum.update(cell, 0, length);
      return (int) sum.getValue();
    }

    /** Adds the next cell. */
    public void add(byte[] cell, int length) {
      add(ofCell(cell, length));
    }

    /** Adds the next cell by its CRC32C. */
    public void add(int cellSum) {
      all.update(ByteBuffer.allocate(Integer.BYTES).putInt(cellSum).array());
    }

    public int value() {
      return (int) all.getValue();
    }
  }

  /** Whether a shard whose cells have these CRC32Cs is the one that is described here. */
  public boolean describes(PieceId.Shard shard, int... cells) {
    var sum = new Sum();
    Arrays.stream(cells).forEach(sum::add);
    return sums.length == shard.code().width() && sums[shard.number()] == sum.value();
  }

  /** The length of {@link #bytes} for a code. */
  public static int bytesOf(Code code) {
    return Long.BYTES + code.width() * Integer.BYTES;
  }

  /** {@code length of the blob (u64) | sums (u32 each)}. */
  public byte[] bytes() {
    var bytes = ByteBuffer.allocate(Long.BYTES + sums.length * Integer.BYTES).putLong(blobBytes);
    bytes.asIntBuffer().put(sums);
    return bytes.array();
  }

  /** The inverse of {@link #bytes}; throws IllegalArgumentException for anything else. */
  public static ShardSums of(byte[] bytes) {
    if (bytes.length < Long.BYTES || bytes.length % Integer.BYTES != 0) {
      throw new IllegalArgumentException("not the sums of shards");
    }
    var in = ByteBuffer.wrap(bytes);
    long blobBytes = in.getLong();
    var sums = new int[in.remaining() / Integer.BYTES];
    in.asIntBuffer().get(sums);
    return new ShardSums(blobBytes, sums);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ShardSums that
        && blobBytes == that.blobBytes
        && Arrays.equals(sums, that.sums);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(sums);
  }

  @Override
  public String toString() {
    return HexFormat.of().formatHex(bytes());
  }
}
