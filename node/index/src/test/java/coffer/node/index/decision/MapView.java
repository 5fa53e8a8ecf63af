package coffer.node.index.decision;

import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowCursor;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assertions;

/** An in-memory view of rows that counts the rows visited by cursors. */
public final class MapView implements IndexView {
  private final TreeMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
  private int visited;

  /**
   * Applies the changes of a decision, after encoding and decoding them, and returns its result.
   */
  public <R> R apply(Decision<R> decision) {
    RowChanges.decode(decision.changes().encode())
        .rows()
        .forEach(
            (key, value) ->
                value.ifPresentOrElse(row -> rows.put(key, row), () -> rows.remove(key)));
    return decision.result();
  }

  /** Asserts that a decision throws the error. */
  public static void assertRefused(Failure error, Runnable decision) {
    var thrown = Assertions.assertThrows(StoreException.class, decision::run);
    Assertions.assertEquals(error, thrown.failure());
  }

  /** The number of rows of a type. */
  public long count(byte kind) {
    return rows.keySet().stream().filter(key -> key[0] == kind).count();
  }

  /** The numbers of the garbage blobs. */
  List<Integer> garbage() {
    return GarbageDecisions.oldest(this, Instant.EPOCH, 1000).stream()
        .map(garbage -> Integer.parseInt(garbage.runId(), 16))
        .sorted()
        .collect(Collectors.toList());
  }

  public int visited() {
    return visited;
  }

  @Override
  public Optional<byte[]> get(byte[] key) {
    return Optional.ofNullable(rows.get(key));
  }

  @Override
  public RowCursor cursorUpTo(byte[] end) {
    var cursor = new MapCursor(rows.headMap(end, false));
    return new RowCursor() {
      @Override
      public void seek(byte[] key) {
        visited++;
        cursor.seek(key);
      }

      @Override
      public boolean valid() {
        return cursor.valid();
      }

      @Override
      public byte[] key() {
        return cursor.key();
      }

      @Override
      public byte[] value() {
        return cursor.value();
      }

      @Override
      public void next() {
        visited++;
        cursor.next();
      }

      @Override
      public void close() {
        cursor.close();
      }
    };
  }
}
