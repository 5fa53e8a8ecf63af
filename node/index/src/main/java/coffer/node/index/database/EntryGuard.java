package coffer.node.index.database;

import coffer.node.index.log.LoggedEntries;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.ForgedRowException;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Decides in which form a replica writes log entries, and which it accepts. Safe for use by several
 * threads.
 *
 * <p>The first encrypted entry of a group puts a row that says so. From then on every leader
 * encrypts, however far its copy of the feature level is behind, and every replica refuses a plain
 * entry.
 */
public final class EntryGuard {
  private static final byte[] MARK_KEY = {RowKeys.PROOF};
  private static final byte[] MARK = {2};
  private static final long NEVER = Long.MAX_VALUE;

  /** What the other nodes of the cluster can read. */
  public enum Readers {
    /** This node has no list of the members yet. */
    UNKNOWN,
    /** Some may run a release that reads only plain entries. */
    PLAIN,
    ENCRYPTED
  }

  /** An entry that this replica has proposed, and need not decrypt when it comes back. */
  private record Proposed(byte[] entry, byte[] changes) {}

  /** Null where the index has no root key, as in tests of other things. */
  private volatile @Nullable EntryCipher cipher;

  private volatile Supplier<Readers> readers = () -> Readers.PLAIN;
  private volatile boolean linked;
  private volatile boolean replaying;

  /** An index at which the rows had the mark. */
  private volatile long markedAt = NEVER;

  private volatile @Nullable Proposed proposed;

  EntryGuard() {}

  /** Sets the keys of a replica in a cluster; call before its log is opened. */
  public void inCluster(EntryCipher keys, Supplier<Readers> others) {
    cipher = keys;
    readers = others;
  }

  /** See {@link IndexRows#chain}. */
  void alone(EntryCipher keys, boolean demanded) {
    inCluster(keys, () -> Readers.ENCRYPTED);
    linked = true;
    replaying = demanded;
  }

  void replayed() {
    replaying = false;
  }

  /** Reads the mark from rows that were just opened, and have the entries up to an index. */
  void load(RocksDB rocks, RowGuard guard, long index) {
    try {
      markedAt = isMark(guard.value(MARK_KEY, rocks.get(MARK_KEY))) ? index : NEVER;
    } catch (RocksDBException | CorruptRowException damaged) {
      // The other rows may be of use, and the next entry of this replica puts the mark again.
      markedAt = NEVER;
    }
  }

  private static boolean isMark(Optional<byte[]> value) {
    return value.isPresent() && Arrays.equals(value.get(), MARK);
  }

  private boolean marked() {
    return markedAt != NEVER;
  }

  /** Whether the form of the next entry is known, so that a leader may propose one. */
  public boolean mayPropose() {
    return marked() || readers.get() != Readers.UNKNOWN;
  }

  /** Whether this replica would encrypt, but the group has no encrypted entry yet. */
  public boolean awaitsEncryption() {
    return !marked() && readers.get() == Readers.ENCRYPTED;
  }

  /**
   * @param applied index of the last entry that changed anything
   */
  byte[] encode(RowChanges changes, long applied) {
    var keys = cipher;
    if (keys == null || (!marked() && readers.get() != Readers.ENCRYPTED)) {
      return changes.encode();
    }
    var encoded = (marked() ? changes : withMark(changes)).encode();
    var entry = keys.seal(encoded, linked ? applied : EntryCipher.UNLINKED);
    proposed = new Proposed(entry, encoded);
    return entry;
  }

  private static RowChanges withMark(RowChanges changes) {
    var all = new RowChanges();
    all.addAll(changes);
    return all.put(MARK_KEY, MARK);
  }

  /**
   * The changes of the next entry to apply.
   *
   * @param applied index of the last entry that changed anything
   * @throws ForgedRowException if the store has not written it, or not at this place
   */
  RowChanges decode(byte[] entry, long index, long applied) {
    var keys = cipher;
    if (keys != null && replaying) {
      requireLink(keys, entry, applied);
    }
    // The rows may just have been replaced by later ones, which include the entry.
    if (index > markedAt && isPlain(entry)) {
      throw ForgedRowException.entry();
    }
    var own = proposed;
    proposed = null;
    return RowChanges.decode(
        own != null && Arrays.equals(own.entry, entry) ? own.changes : plain(entry));
  }

  /** Whether the log has this entry in the clear, although the index has a root key. */
  boolean isPlain(byte[] entry) {
    return cipher != null && !EntryCipher.isEncrypted(entry);
  }

  /** Notes that the rows have the changes of the entry at an index. */
  void applied(long index, RowChanges changes) {
    if (!marked() && isMark(changes.rows().getOrDefault(MARK_KEY, Optional.empty()))) {
      markedAt = index;
    }
  }

  /** As {@link EntryCipher#changes}. */
  public byte[] plain(byte[] entry) {
    var keys = cipher;
    return keys == null ? entry : keys.changes(entry);
  }

  /**
   * Decrypts each entry that is read back from the log, before a visitor gets it.
   *
   * @param after the index that the first follows
   * @param demanded whether all entries of a standalone node must be linked
   */
  LoggedEntries.Visitor decrypting(long after, boolean demanded, LoggedEntries.Visitor visitor) {
    var before = new AtomicLong(after);
    return (at, entry) -> {
      var keys = cipher;
      if (keys != null && linked && demanded && entry.length > 0) {
        requireLink(keys, entry, before.getAndSet(at.index()));
      }
      visitor.entry(at, plain(entry));
    };
  }

  private static void requireLink(EntryCipher keys, byte[] entry, long before) {
    if (!keys.predecessor(entry).equals(OptionalLong.of(before))) {
      throw ForgedRowException.entry();
    }
  }
}
