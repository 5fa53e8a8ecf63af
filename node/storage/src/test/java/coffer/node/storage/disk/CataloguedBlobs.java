package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.partition.Catalogue;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.partition.MemoryCatalogue;
import coffer.node.peer.placement.Partitions;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobId.Lane;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;

/** Writes blobs to a store, and knows what its catalogue should then say. */
final class CataloguedBlobs {
  private static final SecureRandom RANDOM = new SecureRandom();

  final Map<String, HeldBlob> expected = new ConcurrentSkipListMap<>();

  BlobId write(ChunkStore store, Lane lane, int length) {
    var blob = BlobId.create(lane, Clock.systemUTC(), RANDOM);
    appended(store, blob, length, false).finish();
    return blob;
  }

  /** Packed blobs of one byte, which share a flush. */
  List<BlobId> writeTiny(ChunkStore store, int count) {
    var open = new ArrayList<OpenBlob>();
    while (open.size() < count) {
      open.add(appended(store, BlobId.create(Lane.PACKED, Clock.systemUTC(), RANDOM), 1, false));
    }
    open.forEach(OpenBlob::finish);
    return open.stream().map(OpenBlob::id).toList();
  }

  void replace(ChunkStore store, BlobId blob, int length) {
    appended(store, blob, length, true).finish();
  }

  private OpenBlob appended(ChunkStore store, BlobId blob, int length, boolean replaces) {
    var open = store.begin(blob, OptionalLong.of(length), replaces);
    for (int from = 0; from < length; from += ChunkLayout.CHUNK_BYTES) {
      var chunk = new byte[Math.min(ChunkLayout.CHUNK_BYTES, length - from)];
      open.append(chunk, chunk.length);
    }
    expected.put(blob.hex(), new HeldBlob(blob.hex(), ChunkLayout.chunksFor(length), length));
    return open;
  }

  void delete(ChunkStore store, List<BlobId> blobs) {
    store.delete(blobs);
    blobs.forEach(blob -> expected.remove(blob.hex()));
  }

  /** Compares each kind of answer with that of a catalogue in memory. */
  void assertIn(ChunkStore store) {
    var model = new MemoryCatalogue(expected.values());
    Catalogue catalogue = store.catalogue();
    assertEquals(model.digests(), catalogue.digests());
    assertEquals(model.totals(), catalogue.totals());
    var all = paged(after -> catalogue.inDiskOrder(after, 2 + expected.size() / 7));
    all.sort(Comparator.comparing(HeldBlob::blobId));
    assertEquals(List.copyOf(expected.values()), all);
    for (int at = 0; at < all.size(); at += 1 + all.size() / 20) {
      var blob = all.get(at);
      int partition = Partitions.of(blob.blobId());
      assertEquals(Optional.of(blob), catalogue.find(blob.blobId()));
      assertEquals(
          model.page(partition, Optional.empty(), Integer.MAX_VALUE),
          paged(after -> catalogue.page(partition, after, 2)));
    }
  }

  private static List<HeldBlob> paged(Function<Optional<String>, List<HeldBlob>> pages) {
    var all = new ArrayList<HeldBlob>();
    for (var page = pages.apply(Optional.empty());
        !page.isEmpty();
        page = pages.apply(Optional.of(page.getLast().blobId()))) {
      all.addAll(page);
    }
    return all;
  }

  /** Writes what a column family has in memory to a table. */
  static void flush(ChunkStore store, Function<ChunkDatabase, ColumnFamilyHandle> family) {
    store.use(
        db -> {
          try (var wait = new FlushOptions().setWaitForFlush(true)) {
            db.rocks.flush(wait, family.apply(db));
          }
          return db;
        });
  }
}
