package coffer.node.runtime.rocksdb;

import coffer.node.runtime.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Reads what is left of a checkpoint of the index, and changes no file.
 *
 * <p>A lost block may have held a deletion or a new value of a key that an older table still has.
 * Such a key is reported as doubtful, unless RocksDB can still look it up: the table's Bloom filter
 * then shows that the key was not in the lost block.
 */
public final class DamagedDatabase implements AutoCloseable {
  private static final byte[] FIRST_KEY = {};
  private static final byte[] LAST_KEY = {(byte) 0xff};

  static {
    RocksDB.loadLibrary();
  }

  private final Path folder;
  private final List<Path> tables;
  private final BloomFilter filter = new BloomFilter();
  private final Options options =
      new Options()
          .setParanoidChecks(false)
          .setMaxOpenFiles(64)
          .setSkipStatsUpdateOnDbOpen(true)
          .setTableFormatConfig(new BlockBasedTableConfig().setFilterPolicy(filter));
  private final Map<Path, LiveFileMetaData> manifest = new HashMap<>();
  private final @Nullable RocksDB rocks;

  /** Receives all rows in key order, and then the gaps. */
  public interface Visitor {
    /** A row is doubtful if a lost write may have changed or deleted it. */
    void row(byte[] key, byte[] value, boolean doubtful) throws IOException;

    void lostValue(byte[] key);

    /** Writes to unknown keys between these two are lost. */
    void gap(byte[] from, byte[] to);
  }

  private record Head(TableEntry entry, TableScan table) {}

  /**
   * The keys of a gap. The key before the gap is not among them, since its newest write is intact.
   */
  private static final class KeyRange {
    final byte[] from;
    final byte[] to;
    final boolean includesFrom;

    KeyRange(TableScan.Gap gap, @Nullable LiveFileMetaData table) {
      from =
          gap.previous()
              .map(TableEntry::key)
              .orElse(table == null ? FIRST_KEY : table.smallestKey());
      to = gap.next().map(TableEntry::key).orElse(table == null ? LAST_KEY : table.largestKey());
      includesFrom = gap.previous().isEmpty();
    }

    boolean contains(byte[] key) {
      int order = Arrays.compareUnsigned(key, from);
      return (order > 0 || (order == 0 && includesFrom)) && Arrays.compareUnsigned(key, to) <= 0;
    }
  }

  /**
   * @param folder has exactly the tables of the checkpoint, with an empty file for a lost one. The
   *     manifest may be missing.
   */
  public DamagedDatabase(Path folder) throws IOException {
    this.folder = folder;
    tables =
        Folders.list(folder).stream().filter(file -> file.toString().endsWith(".sst")).toList();
    rocks = ManifestFile.isIntact(folder) ? open() : null;
  }

  /** Whether a checkpoint's manifest can be read, and names exactly the tables in its folder. */
  public static boolean listsAllTables(Path folder) throws IOException {
    try (var database = new DamagedDatabase(folder)) {
      return database.rocks != null;
    }
  }

  /** The tables that the manifest names, present or not; empty if it cannot be read. */
  public Set<Path> listedTables() {
    return Set.copyOf(manifest.keySet());
  }

  /** The value of a key, if the manifest matches the folder and no damage is in the way. */
  public Optional<byte[]> certainValue(byte[] key) {
    return Optional.ofNullable(lookUp(key, null));
  }

  private @Nullable RocksDB open() {
    try {
      var opened = RocksDB.openReadOnly(options, folder.toString());
      opened
          .getLiveFilesMetaData()
          .forEach(table -> manifest.put(Path.of(folder.toString(), table.fileName()), table));
      if (manifest.keySet().equals(Set.copyOf(tables))) {
        return opened;
      }
      // A manifest that was cut short describes an earlier state.
      opened.close();
      return null;
    } catch (RocksDBException damaged) {
      return null;
    }
  }

  /** Merges all tables. Blocks. */
  public void read(Visitor visitor) throws IOException {
    var heads = new PriorityQueue<>(Comparator.comparing(Head::entry, TableEntry.ORDER));
    var gaps = new ArrayList<KeyRange>();
    var rangeDeletions = new ArrayList<TableEntry>();
    for (var table : tables) {
      var scan = new TableScan(table);
      scan.gaps().forEach(gap -> gaps.add(new KeyRange(gap, manifest.get(table))));
      rangeDeletions.addAll(scan.rangeDeletions());
      if (lostDeletionOfAllRows(scan, manifest.get(table))) {
        gaps.add(
            new KeyRange(
                new TableScan.Gap(Optional.empty(), Optional.empty()), manifest.get(table)));
      }
      advance(scan, heads);
    }
    gaps.removeIf(gap -> !gap.contains(gap.to));
    var previousKey = FIRST_KEY;
    for (var head = heads.poll(); head != null; head = heads.poll()) {
      var entry = head.entry;
      var key = entry.key();
      if (!Arrays.equals(key, previousKey)
          && !entry.isDeletion()
          && rangeDeletions.stream().noneMatch(range -> range.deletes(entry))) {
        var value = entry.value(folder);
        if (value.isEmpty()) {
          visitor.lostValue(key);
        } else {
          boolean inGap = gaps.stream().anyMatch(gap -> gap.contains(key));
          visitor.row(key, value.get(), inGap && !Arrays.equals(value.get(), lookUp(key, null)));
        }
      }
      previousKey = key;
      advance(head.table, heads);
    }
    gaps.forEach(gap -> visitor.gap(gap.from, gap.to));
  }

  /** Visits the values of those keys of one table that may still exist. Blocks. */
  public void forEachValueOf(Path table, Predicate<byte[]> keys, BiConsumer<byte[], byte[]> visitor)
      throws IOException {
    var scan = new TableScan(table);
    for (var entry = scan.next(); entry != null; entry = scan.next()) {
      if (!entry.isDeletion() && keys.test(entry.key())) {
        var value = lookUp(entry.key(), entry.value(folder).orElse(null));
        if (value != null) {
          visitor.accept(entry.key(), value);
        }
      }
    }
  }

  /**
   * Deletions of ranges have a block of their own. The index uses them only for derived rows, and
   * to drop all rows up to the key ff. The manifest shows the latter, since no row has that key.
   */
  private static boolean lostDeletionOfAllRows(TableScan scan, @Nullable LiveFileMetaData table) {
    return table != null
        && Arrays.equals(table.largestKey(), LAST_KEY)
        && scan.rangeDeletions().isEmpty();
  }

  private static void advance(TableScan table, PriorityQueue<Head> heads) throws IOException {
    var next = table.next();
    if (next != null) {
      heads.add(new Head(next, table));
    }
  }

  private byte @Nullable [] lookUp(byte[] key, byte @Nullable [] ifUnreadable) {
    try {
      return rocks == null ? ifUnreadable : rocks.get(key);
    } catch (RocksDBException damaged) {
      return ifUnreadable;
    }
  }

  @Override
  public void close() {
    if (rocks != null) {
      rocks.close();
    }
    options.close();
    filter.close();
  }
}
