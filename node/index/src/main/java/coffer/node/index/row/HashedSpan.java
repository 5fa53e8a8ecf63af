package coffer.node.index.row;

import coffer.node.index.log.LogPosition;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The hash of consecutive entries that a replica has applied. Spans end with each term and at each
 * multiple of {@value #ENTRIES}, so replicas cut the same ones wherever they began to hash.
 *
 * <p>Its row: {@code 00 09 | u64 ~after}; all fields, 8 bytes each.
 *
 * @param after index of the entry that was applied before the first one
 * @param random the first entry with the random id of a call, which tells histories apart that have
 *     reached different entries; index 0 if there is none
 */
public record HashedSpan(long term, long after, long first, Point random, Point last) {
  static final int ENTRIES = 4096;
  private static final int VERSION = 1;
  private static final byte[] PREFIX = {RowKeys.META, 9};

  /** Odd, so that a difference is never multiplied away. */
  private static final long FACTOR = 0x9e3779b97f4a7c15L;

  /** The hash of a span up to an entry. */
  public record Point(long index, long hash) {
    static final Point NONE = new Point(0, 0);
  }

  /** The span of one entry. */
  public static HashedSpan of(long after, LogPosition at, RowChanges changes) {
    return new HashedSpan(at.term(), after, at.index(), Point.NONE, Point.NONE).with(at, changes);
  }

  /** The span of the next entry: this one made longer, or a new one. */
  public HashedSpan next(LogPosition at, RowChanges changes) {
    return at.term() == term && at.index() / ENTRIES == first / ENTRIES
        ? with(at, changes)
        : of(last.index, at, changes);
  }

  private HashedSpan with(LogPosition at, RowChanges changes) {
    var end = new Point(at.index(), (last.hash * FACTOR + at.index()) * FACTOR + hash(changes));
    boolean firstCall =
        random.index == 0
            && changes.ofKind(RowKeys.CALLS).values().stream().anyMatch(Optional::isPresent);
    return new HashedSpan(term, after, first, firstCall ? end : random, end);
  }

  private static long hash(RowChanges changes) {
    var crc = new CRC32C();
    changes
        .rows()
        .forEach(
            (key, value) -> {
              crc.update(key);
              crc.update(value.isPresent() ? 1 : 0);
              // A rotation of the root key rewraps the key ring in the log, one node at a time.
              if (value.isPresent() && key[0] != RowKeys.KEY_RING) {
                crc.update(value.get());
              }
            });
    return crc.getValue();
  }

  /** Whether the two cannot come from the same log. */
  public boolean contradicts(HashedSpan other) {
    return refutes(other) || other.refutes(this);
  }

  private boolean refutes(HashedSpan other) {
    if (skips(other.first) || skips(other.last.index)) {
      return true;
    }
    if (term != other.term) {
      return first <= other.first && other.first <= last.index;
    }
    boolean reachesRandom = other.random.index != 0 && other.random.index <= last.index;
    return first == other.first
        && ((reachesRandom && !random.equals(other.random))
            || (last.index == other.last.index && last.hash != other.last.hash));
  }

  private boolean skips(long index) {
    return after < index && index < first;
  }

  public static byte[] prefix() {
    return PREFIX.clone();
  }

  /** The key of the span that follows an entry; later spans sort first. */
  public static byte[] key(long after) {
    return RowKeys.join(PREFIX, RowKeys.u64(~after));
  }

  public byte[] encode() {
    return new RowWriter(VERSION, 57)
        .long64(term)
        .long64(after)
        .long64(first)
        .long64(random.index)
        .long64(random.hash)
        .long64(last.index)
        .long64(last.hash)
        .toBytes();
  }

  /** Fails with {@link CorruptRowException}. */
  public static HashedSpan decode(byte[] row) {
    var in = new RowReader(row, VERSION);
    return new HashedSpan(
        in.long64(),
        in.long64(),
        in.long64(),
        new Point(in.long64(), in.long64()),
        new Point(in.long64(), in.long64()));
  }
}
