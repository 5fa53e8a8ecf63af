package coffer.node.index;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.index.database.IndexRows;
import coffer.node.index.log.standalone.StoppedLog;
import coffer.node.index.row.ForgedRowException;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.runtime.DiskAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a rotation of the root key leaves no log entry that the old key opens. */
final class RotatedLogsTest {
  private static final String ZONE = "zone1-az1";

  @TempDir Path data;
  @TempDir Path elsewhere;

  /** Stands for a root key, and for those that it was rotated from. */
  private record Key(String name, List<String> earlier) implements BindingKey {
    @Override
    public byte[] derive(String purpose, int length) {
      return Arrays.copyOf((name + purpose).getBytes(UTF_8), length);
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

  private static BoundRows under(String key) {
    return new BoundRows(Optional.of(new Key(key, List.of())));
  }

  @ParameterizedTest
  @ValueSource(strings = {"region", "zone/" + ZONE})
  void entriesMoveToTheNewKeyEvenIfTheRowsAreLost(String group) throws IOException {
    try (var rows = new IndexRows(elsewhere);
        var logs =
            under("old").openAlone(data.resolve("raft"), Map.of(group, rows), DiskAccess.DIRECT)) {
      var log = logs.replicatedLog(group);
      var entry = rows.entry(new RowChanges().delete(RowKeys.bucket("gone")));
      log.propose(log.leadership().term(), entry).toCompletableFuture().join();
    }
    assertEquals(1, entriesOpenedBy("old", group));

    new StoppedIndex(data, ZONE, new Key("new", List.of("old"))).rewrapLog();

    assertEquals(0, entriesOpenedBy("old", group));
    assertEquals(1, entriesOpenedBy("new", group));
  }

  private int entriesOpenedBy(String key, String group) throws IOException {
    var cipher = under(key).entryCipher(group);
    var opened = new AtomicInteger();
    new StoppedLog(data.resolve("raft"), group)
        .entries()
        .forEachIntact(
            (_, entry) -> {
              try {
                opened.addAndGet(cipher.changes(entry).length > 0 ? 1 : 0);
              } catch (ForgedRowException underAnotherKey) {
                // Not counted.
              }
            });
    return opened.get();
  }
}
