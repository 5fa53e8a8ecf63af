package coffer.kms.ring;

import coffer.cache.Caches;
import coffer.kms.ring.KeyRing.Row;
import com.github.benmanes.caffeine.cache.Cache;
import java.util.AbstractList;
import java.util.List;

/**
 * The decoded records of rows, so that the record of a busy key is not decoded for every request.
 * All tables share one bound of bytes. A record is found by the identity of its row, and is
 * forgotten with it: versions begin anew when a row is deleted and created again. Thread-safe.
 */
public final class DecodedRows<T> {
  private static final int HEAP_DIVISOR = 64;

  /** Half of what a string costs in a record or map, without its characters. */
  private static final int QUOTE_BYTES = 24;

  private static final Cache<Row, Stored<?>> DECODED =
      Caches.<Row, Stored<?>>ofHeap(HEAP_DIVISOR, (row, _) -> bytes(row.value()))
          .weakKeys()
          .build();

  private final RowCodec<T> codec;

  public DecodedRows(RowCodec<T> codec) {
    this.codec = codec;
  }

  /** Returns the record of a row. */
  public Stored<T> of(Row row) {
    return of(row, true);
  }

  /**
   * The records of many rows, each decoded when it is read. Neither the list nor the cache keeps
   * them.
   */
  public List<Stored<T>> ofAll(List<Row> rows) {
    return new AbstractList<>() {
      @Override
      public Stored<T> get(int at) {
        return of(rows.get(at), false);
      }

      @Override
      public int size() {
        return rows.size();
      }
    };
  }

  @SuppressWarnings("unchecked") // The type of the value is tested.
  private Stored<T> of(Row row, boolean keep) {
    var known = DECODED.getIfPresent(row);
    if (known != null && codec.type().isInstance(known.value())) {
      return (Stored<T>) known;
    }
    var fresh = new Stored<>(row.id(), row.version(), codec.decode(row.value()));
    if (keep) {
      DECODED.put(row, fresh);
    }
    return fresh;
  }

  /** An estimate of the memory of a record, from its encoding by {@link RowCodec}. */
  public static long bytes(byte[] json) {
    long quotes = 0;
    for (int at = 1; at < json.length; at++) {
      if (json[at] == '"' && json[at - 1] != '\\') {
        quotes++;
      }
    }
    return 2L * json.length + QUOTE_BYTES * quotes;
  }
}
