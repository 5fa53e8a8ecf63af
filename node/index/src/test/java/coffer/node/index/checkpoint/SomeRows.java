package coffer.node.index.checkpoint;

import coffer.node.index.database.IndexRows;
import coffer.node.index.row.RowBinding;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;

/** Rows that mean nothing, keys for them, and their digest. */
final class SomeRows {
  private SomeRows() {}

  /** The keys with these numbers, the present one first. */
  static RowKeyring keys(int... numbers) {
    return new RowKeyring(Arrays.stream(numbers).mapToObj(SomeRows::key).toList(), () -> true);
  }

  private static RowBinding key(int number) {
    var key = new byte[RowBinding.KEY_BYTES];
    Arrays.fill(key, (byte) number);
    return new RowBinding(key);
  }

  /** New rows, spread over the keys of a kind from which nothing is derived. */
  static RowChanges changes(Random random, int count, int bytes) {
    var changes = new RowChanges();
    for (int row = 0; row < count; row++) {
      var value = new byte[bytes];
      random.nextBytes(value);
      value[0] = 1;
      changes.put(RowKeys.join(RowKeys.kind(RowKeys.TOKEN), RowKeys.u64(random.nextLong())), value);
    }
    return changes;
  }

  /** Covers the position and all replicated rows, and verifies their codes. */
  static String digest(IndexRows rows) throws IOException {
    try {
      var digest = MessageDigest.getInstance("SHA-256");
      rows.writeSnapshot(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
      return HexFormat.of().formatHex(digest.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
