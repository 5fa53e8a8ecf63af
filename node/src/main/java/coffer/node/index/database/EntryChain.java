package coffer.node.index.database;

import coffer.kms.mac.AesCmac;
import coffer.node.index.log.LoggedEntries;
import coffer.node.index.row.ForgedRowException;
import coffer.node.index.row.RowKeys;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The authentication chain of a standalone node's log: it proves that this node wrote the entries,
 * in this order and without gaps. Since the log may hold rows that are not flushed yet, an attacker
 * who could append to it on disk could otherwise forge any row.
 *
 * <p>The proof is an additional change at the end of each entry, which every release reads as a
 * row: key 10; value version (1 byte, {@value #VERSION}), index of the entry before (8 bytes), code
 * (16 bytes, AES-CMAC) over these and everything before them.
 */
public final class EntryChain {
  private static final byte VERSION = 1;
  private static final int VALUE_BYTES = 1 + Long.BYTES + AesCmac.BYTES;

  /**
   * The proof's head in the encoding of changes: a put, a key of one byte, the length of the value.
   */
  private static final byte[] HEAD = {1, 1, RowKeys.PROOF, VALUE_BYTES};

  private static final int PROOF_BYTES = HEAD.length + VALUE_BYTES;
  private static final byte[] CODED = {VERSION};

  private final AesCmac cmac;

  /**
   * @param key a secret for the entries of this group alone
   */
  public EntryChain(byte[] key) {
    cmac = new AesCmac(key);
  }

  /**
   * Appends the proof to an entry.
   *
   * @param changes encoded
   * @param before index of the last entry that changed anything
   */
  byte[] proven(byte[] changes, long before) {
    var entry = Arrays.copyOf(changes, changes.length + PROOF_BYTES);
    ByteBuffer.wrap(entry, changes.length, PROOF_BYTES)
        .put(HEAD)
        .put(VERSION)
        .putLong(before)
        .put(code(changes, changes.length, before));
    return entry;
  }

  private byte[] code(byte[] entry, int length, long before) {
    return cmac.of(CODED, RowKeys.u64(before), entry, 0, length);
  }

  /**
   * Verifies that an entry follows the one at {@code before}.
   *
   * @throws ForgedRowException also when the proof is missing
   */
  void verify(byte[] entry, long before) {
    if (!predecessor(entry).equals(OptionalLong.of(before))) {
      throw ForgedRowException.entry();
    }
  }

  /** Verifies each entry that follows the index {@code after}, before a visitor gets it. */
  LoggedEntries.Visitor verifying(long after, LoggedEntries.Visitor visitor) {
    var before = new AtomicLong(after);
    return (at, entry) -> {
      if (entry.length > 0) {
        verify(entry, before.getAndSet(at.index()));
      }
      visitor.entry(at, entry);
    };
  }

  /** The index of the entry with changes that this one follows; empty unless it is authentic. */
  public OptionalLong predecessor(byte[] entry) {
    int length = entry.length - PROOF_BYTES;
    if (length <= 0) {
      return OptionalLong.empty();
    }
    var proof = ByteBuffer.wrap(entry, length, PROOF_BYTES).slice();
    long before = proof.getLong(HEAD.length + 1);
    var expected =
        ByteBuffer.allocate(PROOF_BYTES)
            .put(HEAD)
            .put(VERSION)
            .putLong(before)
            .put(code(entry, length, before))
            .flip();
    return proof.equals(expected) ? OptionalLong.of(before) : OptionalLong.empty();
  }
}
