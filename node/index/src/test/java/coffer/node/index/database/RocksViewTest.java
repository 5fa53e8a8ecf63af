package coffer.node.index.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.node.index.call.IndexCall;
import coffer.node.index.decision.CallDecisions;
import coffer.node.index.record.Samples;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowKeys;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Versioning;
import coffer.store.object.Objects;
import coffer.store.object.Uploads;
import coffer.store.object.WriteCondition;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Counts the deleted rows that RocksDB steps over for calls that have nothing to do with them. */
final class RocksViewTest {
  private static final int DELETED = 100;
  private static final Bucket BEFORE = Samples.bucket("a", 1).withVersioning(Versioning.ENABLED);
  private static final Bucket PURGED = Samples.bucket("b", 2).withVersioning(Versioning.ENABLED);

  private RocksDB rocks;

  @BeforeEach
  void purge(@TempDir Path folder) throws RocksDBException {
    RocksDB.loadLibrary();
    rocks = RocksDB.open(folder.toString());
    for (var bucket : List.of(BEFORE, PURGED)) {
      rocks.put(RowKeys.bucket(bucket.name()), BucketCodec.encode(bucket));
    }
    for (int i = 0; i < DELETED; i++) {
      rocks.delete(RowKeys.object(PURGED.id(), "old/" + i));
      rocks.delete(RowKeys.upload(PURGED.id(), "old/" + i, "id"));
      rocks.delete(RowKeys.version(PURGED.id(), "old/" + i, 1));
    }
  }

  @AfterEach
  void close() {
    rocks.setPerfLevel(PerfLevel.DISABLE);
    rocks.close();
  }

  private long skipped(Consumer<IndexView> reader) {
    rocks.setPerfLevel(PerfLevel.ENABLE_COUNT);
    rocks.getPerfContext().reset();
    return RocksView.uncached(
        rocks,
        RowGuard.none(),
        view -> {
          reader.accept(view);
          return rocks.getPerfContext().getInternalDeleteSkippedCount();
        });
  }

  @Test
  void searchAmongDeletedRowsStepsOverThem() {
    assertEquals(DELETED, skipped(view -> assertFalse(view.hasAny(RowKeys.versions(PURGED.id())))));
  }

  @Test
  void listingsStayWithinTheirBucketAndPrefix() {
    for (var bucket : List.of(BEFORE, PURGED)) {
      var prefix = bucket.equals(BEFORE) ? "" : "new/";
      for (var call :
          List.<IndexCall.Read>of(
              new IndexCall.ListBuckets("000000000000", "", 10),
              new IndexCall.ListObjects(new Objects.ListQuery(bucket, prefix, "/", "", 10, true)),
              new IndexCall.ListUploads(new Uploads.ListQuery(bucket, prefix, "", "", "", 10)),
              new IndexCall.ListVersions(
                  new Objects.VersionQuery(bucket, prefix, "", "", Optional.empty(), 10)))) {
        assertEquals(0, skipped(view -> CallDecisions.read(view, call)), call.toString());
      }
    }
  }

  @Test
  void writesStayWithinTheirKey() {
    for (var call :
        List.<IndexCall.Write>of(
            new IndexCall.Put(BEFORE, Samples.object("new", "e"), WriteCondition.NONE),
            new IndexCall.Put(PURGED, Samples.object("new", "e"), WriteCondition.NONE),
            new IndexCall.DeleteBucket(BEFORE))) {
      assertEquals(
          0,
          skipped(view -> CallDecisions.decide(view, call, Samples.NOW, Optional::empty)),
          call.toString());
    }
  }
}
