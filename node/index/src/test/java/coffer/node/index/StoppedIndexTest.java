package coffer.node.index;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.index.database.IndexRows;
import coffer.node.index.database.RowCache;
import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.LogPosition;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.placement.GroupDirectory;
import coffer.store.checksum.Hashes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoppedIndexTest {
  private static final byte[] ROW = RowKeys.bucket("photos");
  private static final byte[] VALUE = {1, 2, 3};

  @TempDir Path data;

  /** Stands for a root key, and for those that it was rotated from. */
  private record Key(String name, List<String> earlier) implements BindingKey {
    @Override
    public byte[] derive(String purpose, int length) {
      return Arrays.copyOf(Hashes.sha256().digest((name + purpose).getBytes(UTF_8)), length);
    }

    @Override
    public List<byte[]> deriveEarlier(String purpose, int length) {
      return earlier.stream().map(old -> new Key(old, List.of()).derive(purpose, length)).toList();
    }

    @Override
    public boolean allBound() {
      return true;
    }

    @Override
    public void keepAllBound() {}
  }

  @Test
  void rotationMovesTheRowsOfAnIndexNodeToTheNewKey() throws IOException {
    Files.createDirectories(data.resolve("index"));
    withObjects(
        "old",
        rows -> {
          rows.apply(new LogPosition(1, 1), new RowChanges().put(ROW, VALUE).encode());
          return rows.persist();
        });

    new StoppedIndex(data, "zone", new Key("new", List.of("old"))).rebind((_, _) -> {});

    assertArrayEquals(VALUE, readUnder("new"));
    assertThrows(DamagedLogException.class, () -> readUnder("old"));
  }

  private byte[] readUnder(String key) {
    return withObjects(key, rows -> rows.read(view -> view.get(ROW)).orElseThrow());
  }

  private <R> R withObjects(String key, Function<IndexRows, R> work) {
    var guard = new BoundRows(Optional.of(new Key(key, List.of()))).guard(GroupDirectory.OBJECTS);
    try (var cache = new RowCache(1 << 20);
        var rows = new IndexRows(data.resolve("index/objects"), cache, guard)) {
      return work.apply(rows);
    }
  }
}
