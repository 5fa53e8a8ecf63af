package coffer.node.index.row;

import coffer.node.peer.partition.Digest;
import coffer.node.peer.placement.Partitions;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The sum of a partition's entries in the list of blobs.
 *
 * <p>Its row: {@code 00 05 | u16 partition}; the components in their order, as numbers of 8 bytes,
 * a digest as three. A partition that never had a blob has none.
 *
 * @param newest the greatest value of bytes 1 to 7 in all ids that were ever listed. These begin
 *     with the blob's time, so this tells of almost every new blob that it has no entry
 * @param fingerprint of the {@link StoredShare} that {@code shared} is for; 0 for none
 * @param shared the digest of the blobs in that share
 */
public record PartitionSummary(Digest all, long newest, long fingerprint, Digest shared) {
  private static final int VERSION = 1;
  private static final byte[] PREFIX = {RowKeys.META, 5};

  public static final PartitionSummary EMPTY =
      new PartitionSummary(Digest.EMPTY, 0, 0, Digest.EMPTY);

  /** The key prefix of all summaries. */
  public static byte[] prefix() {
    return PREFIX.clone();
  }

  public static byte[] key(int partition) {
    return ByteBuffer.allocate(4).put(PREFIX).putShort((short) partition).array();
  }

  /** The partition in a summary's key; fails with {@link CorruptRowException}. */
  public static int partition(byte[] key) {
    int partition = key.length == 4 ? ByteBuffer.wrap(key).getChar(PREFIX.length) : -1;
    if (partition < 0 || partition >= Partitions.COUNT) {
      throw new CorruptRowException("a summary of no partition");
    }
    return partition;
  }

  /** False if the blob certainly has no entry. */
  public boolean mayList(String blobId) {
    return all.count() > 0 && moment(blobId) <= newest;
  }

  private static long moment(String blobId) {
    return HexFormat.fromHexDigitsToLong(blobId, 2, 16);
  }

  /** The digest of the blobs in a share, if it is known. */
  public Optional<Digest> of(StoredShare share) {
    if (all.count() == 0) {
      return Optional.of(Digest.EMPTY);
    }
    return fingerprint == share.fingerprint() ? Optional.of(shared) : Optional.empty();
  }

  public PartitionSummary with(StoredShare share, Digest digest) {
    return new PartitionSummary(all, newest, share.fingerprint(), digest);
  }

  /**
   * The summary after a blob has entered or left the list.
   *
   * @param current the only share whose digest is kept up
   */
  public PartitionSummary after(String blobId, boolean entered, Optional<StoredShare> current) {
    var one = Digest.of(blobId);
    var change = entered ? one : Digest.EMPTY.minus(one);
    long greatest = Math.max(newest, moment(blobId));
    var next = new PartitionSummary(all.plus(change), greatest, 0, Digest.EMPTY);
    return current
        .flatMap(
            share ->
                of(share).map(was -> next.with(share, share.has(blobId) ? was.plus(change) : was)))
        .orElse(next);
  }

  /** Encodes the row's value; see the class comment for the format. */
  public byte[] encode() {
    var writer = write(new RowWriter(VERSION, 65), all).long64(newest).long64(fingerprint);
    return write(writer, shared).toBytes();
  }

  private static RowWriter write(RowWriter writer, Digest digest) {
    return writer.long64(digest.count()).long64(digest.high()).long64(digest.low());
  }

  /** Fails with {@link CorruptRowException}. */
  public static PartitionSummary decode(byte[] row) {
    var reader = new RowReader(row, VERSION);
    var summary =
        new PartitionSummary(digest(reader), reader.long64(), reader.long64(), digest(reader));
    reader.end();
    return summary;
  }

  private static Digest digest(RowReader reader) {
    return new Digest(reader.long64(), reader.long64(), reader.long64());
  }
}
