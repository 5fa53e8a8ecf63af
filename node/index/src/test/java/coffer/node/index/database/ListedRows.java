package coffer.node.index.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.log.LogPosition;
import coffer.node.index.record.Extent;
import coffer.node.index.record.Samples;
import coffer.node.index.row.BlobMention;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.RowBinding;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.placement.Partitions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** A group's rows with extents and garbage, and the comparison of their list with a scan. */
final class ListedRows implements AutoCloseable {
  static final RowBinding BINDING =
      new RowBinding("a key, as a root key derives one".getBytes(StandardCharsets.US_ASCII));

  final IndexRows rows;
  final GroupBlobs blobs;
  private final RowCache cache = new RowCache(1 << 20);

  /** A change of the files that no log records. */
  interface Edit {
    void of(RocksDB rocks) throws RocksDBException;
  }

  ListedRows(Path folder) {
    rows = new IndexRows(folder, cache, RowGuard.of(BINDING, true));
    blobs = rows.blobs();
  }

  static void edit(Path folder, Edit edit) throws RocksDBException {
    try (var flush = new FlushOptions();
        var rocks = RocksDB.open(folder.toString())) {
      edit.of(rocks);
      rocks.flush(flush);
    }
  }

  static String id(Random random) {
    var bytes = new byte[RowKeys.ID_BYTES];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  static byte[] place(int number) {
    return RowKeys.extent(Samples.id(1), Samples.id(number), 1);
  }

  static byte[] extent(String blobId) {
    return extent(new Extent.Blob(blobId, 77));
  }

  static byte[] extent(Extent.Location location) {
    return ExtentCodec.encode(Samples.extent(1, 3, 5, location), Optional.empty());
  }

  static RowChanges garbage(RowChanges changes, String blobId) {
    return changes.put(RowKeys.garbageBlob(blobId), RowKeys.u64(1));
  }

  void apply(RowChanges changes) {
    rows.apply(new LogPosition(1, Math.max(0, rows.applied().index()) + 1), changes.encode());
  }

  /** Adds extents with these blobs, at the places from 1,000 on. */
  void add(List<String> blobIds) {
    var changes = new RowChanges();
    for (int at = 0; at < blobIds.size(); at++) {
      changes.put(place(1000 + at), extent(blobIds.get(at)));
    }
    apply(changes);
  }

  /** Does to the places below 1,000 all that decisions do to extents and garbage. */
  void changeMuch(Random random, int entries) {
    for (int entry = 0; entry < entries; entry++) {
      var place = place(random.nextInt(40));
      var other = place(40 + random.nextInt(900));
      var old = blobAt(place);
      var changes = new RowChanges();
      int choice = random.nextInt(8);
      if (choice < 3) {
        old.ifPresent(blobId -> garbage(changes, blobId));
      }
      switch (choice) {
        case 0 -> changes.put(place, extent(id(random)));
        case 1 -> changes.put(place, extent(Samples.inline("x")));
        case 2 -> changes.delete(place);
        case 3 -> old.ifPresent(same -> changes.put(place, extent(same)));
        case 4 ->
            old.filter(moved -> blobAt(other).isEmpty())
                .ifPresent(moved -> changes.delete(place).put(other, extent(moved)));
        case 5 -> garbage(changes.delete(place(999)), id(random));
        case 6 ->
            anyGarbage()
                .filter(revived -> old.isEmpty())
                .ifPresent(revived -> changes.put(place, extent(revived)));
        default -> anyGarbage().ifPresent(gone -> changes.delete(RowKeys.garbageBlob(gone)));
      }
      apply(changes.put(place(998), extent(Samples.inline("y"))));
    }
  }

  private Optional<String> blobAt(byte[] place) {
    return rows.read(view -> view.get(place)).flatMap(ExtentCodec::blobId);
  }

  private Optional<String> anyGarbage() {
    return scanned().entrySet().stream()
        .filter(blob -> !blob.getValue())
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Whether each blob is live, by a scan of the rows. */
  Map<String, Boolean> scanned() {
    return rows.read(
        view -> {
          var all = new TreeMap<String, Boolean>();
          try (var cursor = view.cursorUpTo(RowKeys.end())) {
            for (cursor.seek(BlobMention.first()); cursor.valid(); cursor.next()) {
              BlobMention.in(cursor.key(), cursor.value())
                  .ifPresent(
                      blob -> all.putIfAbsent(blob.blobId(), blob instanceof BlobMention.Live));
            }
          }
          return all;
        });
  }

  static List<Digest> digests(Stream<String> blobIds) {
    var digests = new ArrayList<>(Collections.nCopies(Partitions.COUNT, Digest.EMPTY));
    blobIds.forEach(
        id -> digests.set(Partitions.of(id), digests.get(Partitions.of(id)).plus(Digest.of(id))));
    return digests;
  }

  void assertListed() {
    assertTrue(blobs.complete());
    var scanned = scanned();
    assertEquals(digests(scanned.keySet().stream()), blobs.digests());
    var listed = new TreeMap<String, Boolean>();
    for (int partition : scanned.keySet().stream().map(Partitions::of).distinct().toList()) {
      var page = blobs.page(partition, Optional.empty(), 1);
      while (!page.isEmpty()) {
        listed.put(page.getFirst().blobId(), page.getFirst().entry().live());
        page = blobs.page(partition, Optional.of(page.getFirst().blobId()), 1);
      }
    }
    assertEquals(scanned, listed);
  }

  /** Returns the number of steps. */
  int build() {
    int steps = 1;
    while (blobs.buildNext()) {
      steps++;
    }
    return steps;
  }

  void audit() {
    var at = Optional.of(new byte[0]);
    while (at.isPresent()) {
      at = blobs.audit(at.get()).next();
    }
  }

  @Override
  public void close() {
    rows.close();
    cache.close();
  }
}
