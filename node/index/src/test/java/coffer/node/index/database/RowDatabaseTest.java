package coffer.node.index.database;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.rocksdb.BlobCollector;
import coffer.node.runtime.rocksdb.BlobFile;
import coffer.node.runtime.rocksdb.RowFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDBException;

final class RowDatabaseTest {
  private static final int LONG = 4096;

  @TempDir Path folder;
  private final RowCache cache = new RowCache(8 << 20);
  private RowDatabase database;

  @BeforeEach
  void open() throws RocksDBException {
    database = RowDatabase.open(folder, cache.blocks);
  }

  @AfterEach
  void close() {
    database.close();
    cache.close();
  }

  private static byte[] key(int number) {
    return ByteBuffer.allocate(4).putInt(number).array();
  }

  private static byte[] value(int number, int length) {
    return Arrays.copyOf(key(number), length);
  }

  /** Two tables that overlap, since a single one would only be moved down. */
  private void store(int from, int to, int length) throws RocksDBException {
    for (int parity = 0; parity < 2; parity++) {
      for (int number = from + parity; number < to; number += 2) {
        database.rocks.put(key(number), value(number, length));
      }
      database.flush();
    }
    database.rocks.compactRange();
  }

  private void read(int count) throws RocksDBException {
    for (int number = 0; number < count; number++) {
      database.rocks.get(key(number));
    }
  }

  private List<Path> blobFiles() {
    return database.tableFiles().stream().filter(BlobFile::is).toList();
  }

  private long property(String name) throws RocksDBException {
    return database.rocks.getLongProperty("rocksdb." + name);
  }

  @Test
  void compactionsLeaveLongValuesWhereTheyAre() throws RocksDBException {
    store(0, 200, LONG);
    var first = blobFiles();
    store(100, 300, 100);

    assertEquals(1, first.size());
    assertEquals(first, blobFiles());
    assertTrue(property("live-sst-files-size") < 10 * LONG);
    assertArrayEquals(value(7, LONG), database.rocks.get(key(7)));
  }

  @Test
  void longValuesShareTheCacheOfRows() throws RocksDBException {
    store(0, 3000, LONG);
    try (var memory = new ReadOptions().setReadTier(ReadTier.BLOCK_CACHE_TIER)) {
      read(1);
      var missed = assertThrows(RocksDBException.class, () -> database.rocks.get(memory, key(1)));
      assertInstanceOf(NotInMemoryException.class, NotInMemoryException.or(missed));
      read(3000);

      assertArrayEquals(value(2999, LONG), database.rocks.get(memory, key(2999)));
    }
    assertTrue(cache.bytes() > 7 << 20 && cache.bytes() <= 8 << 20, cache.bytes() + " bytes");
  }

  @Test
  void openTablesKeepNoIndexOrFilterOutsideTheCache() throws RocksDBException {
    store(0, 50_000, 100);
    read(1);

    // The filter alone has 62,500 bytes.
    assertTrue(property("estimate-table-readers-mem") < 10_000);
  }

  @Test
  void openingReadsFewTables() throws RocksDBException {
    database.rocks.setOptions(
        MutableColumnFamilyOptions.builder().setTargetFileSizeBase(4096).build());
    store(0, 8000, 100);
    database.close();
    open();
    long ofFew = property("estimate-table-readers-mem");
    read(8000);

    assertTrue(database.tableFiles().size() > 64, database.tableFiles().size() + " tables");
    assertTrue(3 * ofFew < property("estimate-table-readers-mem"));
  }

  @Test
  void everyChangedOrMissingByteOfABlobFileIsDamage() throws Exception {
    store(0, 4, 1024);
    database.verify();
    var whole = Files.readAllBytes(blobFiles().getFirst());
    for (int at = 0; at < whole.length; at += at < 80 || at > whole.length - 120 ? 1 : 37) {
      var changed = whole.clone();
      changed[at] ^= 0x10;
      assertDamaged(changed);
      assertDamaged(Arrays.copyOf(whole, at));
    }
  }

  private void assertDamaged(byte[] content) throws IOException {
    var file = Files.write(folder.resolve("copy.blob"), content);
    assertTrue(RowDamage.in(assertThrows(RocksDBException.class, () -> RowFiles.verify(file))));
  }

  @Test
  void earlierValuesOfAKindAreErased() throws Exception {
    var secret = "an earlier secret".repeat(100).getBytes(StandardCharsets.US_ASCII);
    database.rocks.put(new byte[] {7, 1}, secret);
    database.rocks.put(new byte[] {7, 2}, value(2, LONG));
    store(0, 4, LONG);
    database.rocks.put(new byte[] {7, 1}, value(1, LONG));
    database.rocks.compactRange();
    assertTrue(blobFilesHave("secret"));
    abandonedBlobFile();

    database.eraseEarlierValues((byte) 7);

    assertFalse(blobFilesHave("secret"));
    database.verify();
    assertArrayEquals(value(1, LONG), database.rocks.get(new byte[] {7, 1}));
    assertArrayEquals(value(2, LONG), database.rocks.get(new byte[] {7, 2}));
    assertArrayEquals(value(3, LONG), database.rocks.get(key(3)));
  }

  /** What a compaction leaves when it is cancelled or the node dies: a file without its footer. */
  private Path abandonedBlobFile() throws IOException {
    var whole = Files.readAllBytes(blobFiles().getFirst());
    return Files.write(folder.resolve("000001.blob"), Arrays.copyOf(whole, whole.length - 40));
  }

  @Test
  void openingDeletesTheBlobFileOfAnInterruptedCompaction() throws Exception {
    store(0, 4, LONG);
    var abandoned = abandonedBlobFile();
    database.close();
    assertTrue(Files.exists(abandoned));

    database = RowDatabase.open(folder, cache.blocks);

    assertFalse(Files.exists(abandoned));
    assertArrayEquals(value(3, LONG), database.rocks.get(key(3)));
  }

  @Test
  void liveBlobFileWithoutItsFooterStaysForTheSalvage() throws Exception {
    store(0, 4, LONG);
    var live = blobFiles().getFirst();
    Files.write(live, Files.readAllBytes(abandonedBlobFile()));

    database.deleteAbandonedBlobFiles();

    assertEquals(List.of(live), blobFiles());
  }

  @Test
  void blobFileThatACompactionIsWritingIsNotAbandoned() throws Exception {
    try (var compactions = Executors.newSingleThreadExecutor()) {
      var stored =
          compactions.submit(
              () -> {
                store(0, 4000, LONG);
                return true;
              });
      while (!stored.isDone()) {
        database.deleteAbandonedBlobFiles();
      }
      assertTrue(stored.get());
    }
    database.verify();
    assertArrayEquals(value(3999, LONG), database.rocks.get(key(3999)));
  }

  private boolean blobFilesHave(String text) throws IOException {
    for (var file : blobFiles()) {
      if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
        return true;
      }
    }
    return false;
  }

  @Test
  void missingBlobFileIsDamageAtTheStart() throws Exception {
    store(0, 4, LONG);
    Files.delete(blobFiles().getFirst());
    assertTrue(RowDamage.in(assertThrows(RocksDBException.class, database::verify)));
    database.close();

    assertTrue(RowDamage.in(assertThrows(RocksDBException.class, this::open)));
  }

  /** The garbage is in the newer half, which RocksDB by itself would never get to. */
  @Test
  @Timeout(30)
  void garbageIsCollectedWithoutFurtherWrites() throws Exception {
    for (int file = 0; file < 8; file++) {
      store(100 * file, 100 * file + 100, LONG);
    }
    var collector = new BlobCollector(database.rocks, folder, 1);
    assertFalse(collector.check());
    for (int number = 400; number < 800; number++) {
      if (number % 10 != 0) {
        database.rocks.delete(key(number));
      }
    }
    database.rocks.compactRange();
    assertTrue(collector.check());
    while (collector.check()) {
      Thread.sleep(5);
    }

    assertTrue(property("live-blob-file-size") < 600 * LONG);
    assertArrayEquals(value(410, LONG), database.rocks.get(key(410)));
  }
}
