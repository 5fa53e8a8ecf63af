package coffer.node.index.database;

import coffer.kms.mac.AesCmac;
import coffer.node.index.row.RowKeys;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

/**
 * The proof with which a standalone node of the releases 0.2.0 to 0.5.0 linked its plain log
 * entries. They are verified when a start or a recovery applies them; see {@link EntryCipher}.
 *
 * <p>The proof is an additional change at the end of each entry: key 10; value version (1 byte,
 * {@value #VERSION}), index of the entry before (8 bytes), code (16 bytes, AES-CMAC) over these and
 * everything before them.
 */
final class EntryChain {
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
  EntryChain(byte[] key) {
    cmac = new AesCmac(key);
  }

  private byte[] code(byte[] entry, int length, long before) {
    return cmac.of(CODED, RowKeys.u64(before), entry, 0, length);
  }

  /** The index of the entry with changes that this one follows; empty unless it is authentic. */
  OptionalLong predecessor(byte[] entry) {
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
