package coffer.node.index.database;

import coffer.kms.envelope.SaltedGcm;
import coffer.node.index.row.ForgedRowException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;

/**
 * The encryption of one group's log entries. Safe for use by several threads.
 *
 * <p>An entry is the version (1 byte, {@value #VERSION}), the index of the entry that it follows (8
 * bytes), and the encoded changes under {@link SaltedGcm}. Entries of earlier releases are the
 * changes themselves, which begin with another version.
 *
 * <p>That index links the entries of a standalone node: it proves that this node wrote them, in
 * this order and without gaps. Since the log may hold rows that are not flushed yet, an attacker
 * who could append to it on disk could otherwise forge any row.
 */
public final class EntryCipher {
  /** In place of the index, in an entry that proves no order. */
  static final long UNLINKED = -1;

  private static final byte VERSION = 2;
  private static final int HEADER_BYTES = 1 + Long.BYTES;
  private static final SaltedGcm GCM = new SaltedGcm("coffer/index-entry/v2");
  private static final byte[] NO_CONTEXT = {};

  private final SecureRandom random = new SecureRandom();
  private final List<byte[]> keys;
  private final IntSupplier shared;
  private final EntryChain earlierReleases;

  /**
   * @param keys secrets of 32 bytes for this group's entries alone: that of the present root key,
   *     then those of the earlier ones
   * @param shared the place among them of the one that all nodes have
   * @param chainKey the key of the {@link EntryChain}
   */
  public EntryCipher(List<byte[]> keys, IntSupplier shared, byte[] chainKey) {
    this.keys = List.copyOf(keys);
    this.shared = shared;
    earlierReleases = new EntryChain(chainKey);
  }

  static boolean isEncrypted(byte[] entry) {
    return entry.length > 0 && entry[0] == VERSION;
  }

  /**
   * @param changes encoded
   * @param before index of the last entry that changed anything, or {@link #UNLINKED}
   */
  byte[] seal(byte[] changes, long before) {
    var header = ByteBuffer.allocate(HEADER_BYTES).put(VERSION).putLong(before).array();
    return GCM.seal(keys.get(shared.getAsInt()), header, NO_CONTEXT, changes, random);
  }

  /**
   * The encoded changes of an entry of any release, under any root key of the store.
   *
   * @throws ForgedRowException if it is encrypted, and none of the keys opens it
   */
  public byte[] changes(byte[] entry) {
    if (!isEncrypted(entry)) {
      return entry;
    }
    for (var key : keys) {
      var changes = open(key, entry);
      if (changes.isPresent()) {
        return changes.get();
      }
    }
    throw ForgedRowException.entry();
  }

  private static Optional<byte[]> open(byte[] key, byte[] entry) {
    return GCM.open(key, entry, HEADER_BYTES, NO_CONTEXT);
  }

  /**
   * The index of the entry with changes that this one follows. Empty unless a standalone node has
   * written it under the present root key.
   */
  public OptionalLong predecessor(byte[] entry) {
    if (!isEncrypted(entry)) {
      return earlierReleases.predecessor(entry);
    }
    long before =
        open(keys.getFirst(), entry).isPresent() ? ByteBuffer.wrap(entry).getLong(1) : UNLINKED;
    return before == UNLINKED ? OptionalLong.empty() : OptionalLong.of(before);
  }

  /**
   * The entry with other changes, and without anything that an earlier root key opens. It loses its
   * link, because a rotation changes rows outside the log: a recovery that applied the entry again
   * would undo that.
   *
   * @param change keeps the length of the changes, so that the entry keeps its own
   */
  public byte[] rewritten(byte[] entry, UnaryOperator<byte[]> change) {
    if (!isEncrypted(entry)) {
      return change.apply(entry);
    }
    var underPresent = open(keys.getFirst(), entry);
    var changes = underPresent.orElseGet(() -> changes(entry));
    var changed = change.apply(changes);
    return underPresent.isPresent() && Arrays.equals(changed, changes)
        ? entry
        : seal(changed, UNLINKED);
  }
}
