package coffer.node.index.database;

import coffer.node.runtime.pace.Throttle;
import coffer.node.runtime.rocksdb.RowFiles;
import coffer.node.runtime.scrub.Scrubbed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.rocksdb.RocksDBException;

/**
 * A group's rows, as their scrub reads them: first the checksums of each table file, past the
 * database's caches, then the rows in their order, for {@link GroupBlobs#audit}.
 *
 * @param audit makes the steps of that audit
 */
public record ScrubbedRows(IndexRows rows, Function<byte[], GroupBlobs.Audited> audit)
    implements Scrubbed {
  private static final int TABLES = 64;
  private static final String END = "end";
  private static final String ROWS = "row:";
  private static final Pattern ROWS_NAME = Pattern.compile(ROWS + "(?:[0-9a-f]{2})++");

  /** A step of the audit verifies hundreds of codes, and looks up as many rows. */
  private static final long AUDIT_BYTES_MIN = 1 << 20;

  ScrubbedRows(IndexRows rows) {
    this(rows, rows.blobs()::audit);
  }

  @Override
  public Optional<Size> size() {
    return rows.health().damaged()
        ? Optional.empty()
        : rows.state().map(state -> new Size(0, 2 * state.tableBytes()));
  }

  @Override
  public List<Item> next(Optional<String> after) {
    var name = after.orElse("");
    if (name.isEmpty()) {
      beginPass();
    }
    if (name.equals(END)) {
      return List.of();
    }
    if (ROWS_NAME.matcher(name).matches()) {
      return audited(HexFormat.of().parseHex(name.substring(ROWS.length())));
    }
    var tables =
        rows.tableFiles().stream()
            .<Item>map(file -> new Table(rows, file))
            .filter(table -> table.name().compareTo(name) > 0)
            .sorted(Comparator.comparing(Item::name))
            .limit(TABLES)
            .toList();
    return tables.isEmpty() ? audited(new byte[0]) : tables;
  }

  private void beginPass() {
    rows.health().retainFiles(rows.tableFiles());
    rows.vitalRows().scrub();
    try {
      rows.verifyManifest();
    } catch (IOException reported) {
      // The health of the rows has it, and the tables are still worth reading.
    }
  }

  /** Only reading the rows tells where they end, so their item has just to pay. */
  private List<Item> audited(byte[] from) {
    var audited = audit.apply(from);
    var name = audited.next().map(key -> ROWS + HexFormat.of().formatHex(key)).orElse(END);
    return List.of(new AuditedRows(name, audited.bytes(), Instant.EPOCH));
  }

  private record AuditedRows(String name, long bytes, Instant written) implements Item {
    @Override
    public void verify(Throttle throttle) throws InterruptedException {
      throttle.take(Math.max(bytes, AUDIT_BYTES_MIN));
    }
  }

  private record Table(IndexRows rows, Path file, String name) implements Item {
    /** Files are numbered as they are written, with at least six digits. */
    Table(IndexRows rows, Path file) {
      this(rows, file, "%24s".formatted(file.getFileName()).replace(' ', '0'));
    }

    /** 0 for a file that is gone. */
    @Override
    public long bytes() {
      return file.toFile().length();
    }

    @Override
    public Instant written() {
      return Instant.ofEpochMilli(file.toFile().lastModified());
    }

    @Override
    public void verify(Throttle throttle) throws InterruptedException {
      throttle.take(bytes());
      try {
        RowFiles.verify(file);
        rows.health().foundIntact(file);
      } catch (RocksDBException failed) {
        // A compaction may have dropped it meanwhile.
        if (rows.tableFiles().contains(file)) {
          rows.health().foundIn(file, failed);
        }
      }
    }
  }
}
