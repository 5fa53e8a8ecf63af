package coffer.kms.ring;

import coffer.kms.ring.KeyRing.Row;
import java.util.Optional;

/**
 * The rows of the key ring at one moment, with their {@linkplain RowIndex indexes} and the memory
 * that they take. Immutable; a change takes logarithmic time.
 */
public final class RingContents {
  public static final RingContents EMPTY =
      new RingContents(RingRows.empty(), RingRows.empty(), RingRows.empty(), 0);

  private final RingRows<Row> rows;
  private final RingRows<Row> index;
  private final RingRows<Long> bytesByAccount;
  private final long bytes;

  private RingContents(
      RingRows<Row> rows, RingRows<Row> index, RingRows<Long> bytesByAccount, long bytes) {
    this.rows = rows;
    this.index = index;
    this.bytesByAccount = bytesByAccount;
    this.bytes = bytes;
  }

  public Optional<Row> read(String id) {
    return rows.find(RowRange.key(id));
  }

  /** The rows whose ID starts with a prefix. */
  public RowRange rows(String prefix) {
    return new RowRange(rows, prefix, "");
  }

  /**
   * @param term made by {@link RowIndex#of}
   */
  public RowRange indexed(String term) {
    return new RowRange(index, term, "");
  }

  /** The memory of an account's rows. */
  public long bytes(String account) {
    return bytesByAccount.find(RowRange.key(account)).orElse(0L);
  }

  /** The memory of the rows of all accounts. */
  public long bytes() {
    return bytes;
  }

  long bytesOfLargestAccount() {
    // No key in UTF-8 has the byte 0xFF.
    return bytesByAccount.range(new byte[0], new byte[] {(byte) 0xFF}).stream()
        .reduce(0L, Math::max);
  }

  /** Adds or replaces a row. */
  public RingContents with(Row row) {
    var rest = without(row.id());
    var facts = RowFacts.of(row);
    var entries = rest.index;
    for (var entry : facts.entries()) {
      entries = entries.with(RowRange.key(entry), row);
    }
    return rest.changed(
        rest.rows.with(RowRange.key(row.id()), row), entries, facts.account(), facts.bytes());
  }

  public RingContents without(String id) {
    var row = read(id);
    if (row.isEmpty()) {
      return this;
    }
    var facts = RowFacts.of(row.get());
    var entries = index;
    for (var entry : facts.entries()) {
      entries = entries.without(RowRange.key(entry));
    }
    return changed(rows.without(RowRange.key(id)), entries, facts.account(), -facts.bytes());
  }

  private RingContents changed(
      RingRows<Row> nextRows, RingRows<Row> nextIndex, String account, long growth) {
    if (account.isEmpty()) {
      return new RingContents(nextRows, nextIndex, bytesByAccount, bytes);
    }
    var key = RowRange.key(account);
    long own = bytes(account) + growth;
    var accounts = own == 0 ? bytesByAccount.without(key) : bytesByAccount.with(key, own);
    return new RingContents(nextRows, nextIndex, accounts, bytes + growth);
  }
}
