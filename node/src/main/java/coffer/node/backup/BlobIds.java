package coffer.node.backup;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;

/** A set of blob ids that takes about 32 bytes for each. Not safe for use by several threads. */
final class BlobIds {
  private static final int WORDS = 2;

  /** Two words an id; both zero where there is none, which no id is. */
  private long[] table = new long[1 << 11];

  private int size;

  /** Differs between sets: filled in the order of another's slots, a set would probe for ever. */
  private final long seed = ThreadLocalRandom.current().nextLong();

  /** Adds an id; returns whether it is new. */
  boolean add(String id) {
    var bytes = ByteBuffer.wrap(HexFormat.of().parseHex(id));
    return add(bytes.getLong(), bytes.getLong());
  }

  boolean add(long high, long low) {
    if (4L * size > table.length) {
      grow();
    }
    int at = slot(high, low);
    if (table[at] != 0) {
      return false;
    }
    table[at] = high;
    table[at + 1] = low;
    size++;
    return true;
  }

  boolean contains(String id) {
    var bytes = ByteBuffer.wrap(HexFormat.of().parseHex(id));
    return contains(bytes.getLong(), bytes.getLong());
  }

  boolean contains(long high, long low) {
    return table[slot(high, low)] != 0;
  }

  int size() {
    return size;
  }

  /** The ids that another set lacks. */
  BlobIds without(BlobIds other) {
    var rest = new BlobIds();
    for (int at = 0; at < table.length; at += WORDS) {
      if (table[at] != 0 && !other.contains(table[at], table[at + 1])) {
        rest.add(table[at], table[at + 1]);
      }
    }
    return rest;
  }

  private int slot(long high, long low) {
    int mask = table.length / WORDS - 1;
    long mixed = (low ^ high ^ seed) * 0x9e3779b97f4a7c15L;
    int slot = (int) (mixed >>> 32) & mask;
    while (table[slot * WORDS] != 0
        && (table[slot * WORDS] != high || table[slot * WORDS + 1] != low)) {
      slot = slot + 1 & mask;
    }
    return slot * WORDS;
  }

  private void grow() {
    var before = table;
    table = new long[Math.multiplyExact(before.length, 2)];
    for (int at = 0; at < before.length; at += WORDS) {
      if (before[at] != 0) {
        int slot = slot(before[at], before[at + 1]);
        table[slot] = before[at];
        table[slot + 1] = before[at + 1];
      }
    }
  }
}
