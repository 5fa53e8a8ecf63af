package coffer.node.index.salvage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import coffer.node.index.database.EntryCipher;
import coffer.node.index.database.IndexRows;
import coffer.node.index.database.RowCache;
import coffer.node.index.database.RowGuard;
import coffer.node.index.database.StoppedRows;
import coffer.node.index.log.standalone.StandaloneLogs;
import coffer.node.index.log.standalone.StoppedLog;
import coffer.node.index.record.Samples;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowBinding;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.RowName;
import coffer.node.index.row.StoredValues;
import coffer.node.runtime.DiskAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/** The rows and the log of one group, opened as a standalone node opens them. */
final class SampleGroup implements AutoCloseable {
  static final String BUCKET_ID = Samples.id(1);
  private static final String NAME = "region";
  private static final byte[] KEY = new byte[RowBinding.KEY_BYTES];
  private static final EntryCipher ENTRIES =
      new EntryCipher(List.of(new byte[32]), () -> 0, new byte[32]);

  final IndexRows rows;
  private final RowCache cache = new RowCache(1 << 20);
  private final StandaloneLogs logs;

  SampleGroup(Path data) throws IOException {
    StoppedRows.requireEntries(data.resolve("rows"), log(data).entries().purged());
    rows = new IndexRows(data.resolve("rows"), cache, RowGuard.of(new RowBinding(KEY), true));
    try {
      rows.chain(ENTRIES, true);
      logs = StandaloneLogs.open(data.resolve("raft"), Map.of(NAME, rows), DiskAccess.DIRECT);
      rows.replayed();
    } catch (RuntimeException refused) {
      rows.close();
      throw refused;
    }
  }

  private static StoppedLog log(Path data) {
    return new StoppedLog(data.resolve("raft"), NAME);
  }

  /** Recovers a stopped group if it is damaged, and returns the report. */
  static List<String> recover(Path data) throws IOException {
    var report = new ArrayList<String>();
    var keys = new GroupKeys(new StoredValues(List.of(new RowBinding(KEY))), ENTRIES, true);
    try (var recovery = new GroupRecovery(data.resolve("rows"), log(data), keys)) {
      if (recovery.findDamage().isPresent()) {
        recovery.prepare(new LostAndFound("000000000000", "us-east-1", Samples.NOW), report::add);
        recovery.commit();
      }
    }
    return report;
  }

  /** A value as the files have it. */
  static byte[] stored(byte[] key, byte[] value) {
    return new RowBinding(KEY).bind(key, value);
  }

  static byte[] objectKey(int number) {
    return RowKeys.object(BUCKET_ID, "o%03d".formatted(number));
  }

  static ObjectRow object(int number, String etag) {
    return new ObjectRow(
        Samples.info("", 0, etag),
        Samples.id(number),
        0,
        0,
        false,
        Optional.empty(),
        Optional.empty());
  }

  void write(RowChanges changes) {
    var log = logs.replicatedLog(NAME);
    log.propose(log.leadership().term(), rows.entry(changes)).toCompletableFuture().join();
  }

  /** Leaves all entries so far in the tables alone. */
  void purgeLog() throws IOException {
    logs.replicatedLog(NAME).closeSegment();
    logs.replicatedLog(NAME).erase(rows.persist().index());
  }

  void compact() throws IOException {
    rows.erasure(
            (_, condition) -> {
              while (!condition.holds()) {
                LockSupport.parkNanos(1_000_000);
              }
            })
        .eraseAll();
  }

  /** The values of the rows of a kind, by name. */
  Map<String, String> read(byte kind) {
    return rows.read(
        view -> {
          var found = new TreeMap<String, String>();
          try (var cursor = view.cursor(RowKeys.kind(kind))) {
            for (cursor.seek(RowKeys.kind(kind)); cursor.on(RowKeys.kind(kind)); cursor.next()) {
              found.putIfAbsent(
                  RowName.of(cursor.key()).name(), new String(cursor.value(), ISO_8859_1));
            }
          }
          return found;
        });
  }

  @Override
  public void close() {
    logs.close();
    rows.close();
    cache.close();
  }
}
