package coffer.kms.ring;

import coffer.kms.ring.KeyRing.Row;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Neighbouring rows of the key ring or of an index at one moment. Each has a name, which is what
 * follows the prefix that the range was asked for with, and they are in the byte order of their
 * names. Immutable.
 */
public final class RowRange {
  private final RingRows<Row> rows;
  private final String prefix;
  private final byte[] from;
  private final byte[] end;

  /**
   * @param start what all names begin with
   */
  RowRange(RingRows<Row> rows, String prefix, String start) {
    this.rows = rows;
    this.prefix = prefix;
    this.from = key(prefix + start);
    this.end = Arrays.copyOf(from, from.length + 1);
    // No text has this byte in UTF-8.
    end[from.length] = (byte) 0xFF;
  }

  static byte[] key(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** The rows under the prefix whose names begin with a text. They keep their names. */
  public RowRange startingWith(String start) {
    return new RowRange(rows, prefix, start);
  }

  /** Takes logarithmic time. */
  public int count() {
    return rows.count(from, end);
  }

  public List<Row> all() {
    return rows.range(from, end);
  }

  /** The rows before a name. */
  List<Row> before(String name) {
    return rows.range(from, key(prefix + name));
  }

  /**
   * The rows after a name, each found when it is needed.
   *
   * @param name empty for all rows
   */
  public Stream<Row> after(String name) {
    var next = key(prefix + name + "\0");
    return rows.stream(name.isEmpty() || Arrays.compareUnsigned(next, from) < 0 ? from : next, end);
  }
}
