package coffer.bench.micro;

import coffer.node.config.DataFolder;
import coffer.node.runtime.machine.Machine;
import coffer.node.runtime.rocksdb.BlobCollector;
import coffer.node.runtime.rocksdb.RowOptions;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import org.rocksdb.FlushOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/**
 * What objects of 4 KiB cost the index's database with and without blob files, in bytes that the
 * process reads and writes (decision 38). Rows have the shape of the product's, and the database
 * its options; all sizes of files and levels are divided by a scale, so that few objects make as
 * many levels as that many times more would.
 */
public final class InlineRows {
  private static final byte OBJECT = 2;
  private static final byte EXTENT = 3;
  private static final byte[] OBJECT_ROW = new byte[250];
  private static final byte[] EXTENT_ROW = new byte[4096 + 200];
  private static final int KEY_BYTES = 40;
  private static final double STORED_BYTES = OBJECT_ROW.length + EXTENT_ROW.length + 2 * KEY_BYTES;
  private static final int GETS = 1000;

  /** Where the ciphertext is, and who collects its garbage. */
  public enum Layout {
    TABLES,
    BLOBS_UNCOLLECTED,
    BLOBS_COLLECTED_BY_ROCKSDB,
    PRODUCT
  }

  private final RocksDB rocks;
  private final BlobCollector collector;
  private final Layout layout;

  /** The number of each object's extent. */
  private final long[] extents;

  private final SplittableRandom random = new SplittableRandom(1);
  private long written;

  private InlineRows(RocksDB rocks, BlobCollector collector, Layout layout, int objects) {
    this.rocks = rocks;
    this.collector = collector;
    this.layout = layout;
    extents = new long[objects];
  }

  /** Prints a row of a table for each layout. */
  public static void run(int objects, int scale, PrintStream out)
      throws IOException, RocksDBException {
    RocksDB.loadLibrary();
    out.println(
        "layout | written per byte: filling | overwriting | space per byte | bytes read per object:"
            + " listing | scan of extents | first GET | second GET");
    for (var layout : Layout.values()) {
      var folder = Files.createTempDirectory("coffer-rows");
      try (var cache = new LRUCache(Machine.here().rowCacheBytes() / scale);
          var product = new RowOptions(cache, Machine.here());
          var rocks = RocksDB.open(adapted(product.options(), layout, scale), folder.toString())) {
        var collector = new BlobCollector(rocks, folder, RowOptions.BLOB_FILE_BYTES / scale);
        out.println(new InlineRows(rocks, collector, layout, objects).measure());
      } finally {
        DataFolder.delete(folder);
      }
    }
  }

  private static Options adapted(Options options, Layout layout, int scale) {
    return options
        .setWriteBufferSize(options.writeBufferSize() / scale)
        .setMaxBytesForLevelBase(options.maxBytesForLevelBase() / scale)
        .setTargetFileSizeBase(options.targetFileSizeBase() / scale)
        .setBlobFileSize(options.blobFileSize() / scale)
        .setEnableBlobFiles(layout != Layout.TABLES)
        .setEnableBlobGarbageCollection(layout == Layout.BLOBS_COLLECTED_BY_ROCKSDB);
  }

  private String measure() throws IOException, RocksDBException {
    double filling = put(extents.length);
    double overwriting = put(2 * extents.length);
    long space = property("live-sst-files-size") + property("live-blob-file-size");
    return "%s | %.1f | %.1f | %.2f | %d | %d | %d | %d"
        .formatted(
            layout,
            filling,
            overwriting,
            space / STORED_BYTES / extents.length,
            scan(OBJECT),
            scan(EXTENT),
            get(),
            get());
  }

  /** Stores new objects until all exist, then overwrites random ones. */
  private double put(int count) throws IOException, RocksDBException {
    long before = counter("wchar");
    try (var write = new WriteOptions().setDisableWAL(true);
        var flush = new FlushOptions()) {
      for (int done = 0; done < count; done++) {
        int object = written < extents.length ? (int) written : random.nextInt(extents.length);
        if (extents[object] != 0) {
          rocks.delete(write, key(EXTENT, extents[object]));
        }
        extents[object] = ++written;
        rocks.put(write, key(EXTENT, written), EXTENT_ROW);
        rocks.put(write, key(OBJECT, object), OBJECT_ROW);
        if (done % 100 == 0) {
          settle();
        }
      }
      rocks.flush(flush);
    }
    settle();
    return (counter("wchar") - before) / STORED_BYTES / count;
  }

  /** Waits for compactions, so that the counts do not depend on the machine's speed. */
  private void settle() throws RocksDBException {
    while ((layout == Layout.PRODUCT && collector.check())
        || property("compaction-pending") + property("num-running-compactions") > 0) {
      LockSupport.parkNanos(1_000_000);
    }
  }

  private long scan(byte kind) throws IOException {
    long before = counter("rchar");
    try (var rows = rocks.newIterator()) {
      rows.seek(new byte[] {kind});
      while (rows.isValid() && rows.key()[0] == kind) {
        rows.next();
      }
    }
    return (counter("rchar") - before) / extents.length;
  }

  private long get() throws IOException, RocksDBException {
    long before = counter("rchar");
    int gets = Math.min(GETS, extents.length);
    for (int object = 0; object < gets; object++) {
      rocks.get(key(OBJECT, object));
      rocks.get(key(EXTENT, extents[object]));
    }
    return (counter("rchar") - before) / gets;
  }

  /** The kind, a bucket's id, and a name or id in no order. */
  private static byte[] key(byte kind, long number) {
    return ByteBuffer.allocate(KEY_BYTES)
        .put(kind)
        .putLong(17, new SplittableRandom(number).nextLong())
        .array();
  }

  private long property(String name) throws RocksDBException {
    return rocks.getLongProperty("rocksdb." + name);
  }

  private static long counter(String name) throws IOException {
    return Files.readAllLines(Path.of("/proc/self/io")).stream()
        .filter(line -> line.startsWith(name))
        .mapToLong(line -> Long.parseLong(line.substring(name.length() + 1).strip()))
        .sum();
  }
}
