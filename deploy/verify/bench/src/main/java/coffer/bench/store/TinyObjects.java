package coffer.bench.store;

import coffer.kms.envelope.SealedKey;
import coffer.node.index.record.Extent;
import coffer.node.index.record.ObjectRecord;
import coffer.node.storage.disk.LocalBlobs;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.ObjectInfo;
import coffer.store.object.WriteCondition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;

/**
 * Objects with a tiny blob each, written to the chunk store and the index without HTTP and
 * encryption. Their rows have the size of real ones, but no key opens them.
 */
final class TinyObjects {
  static final int BLOB_BYTES = 32;
  private static final int IN_FLIGHT = 512;
  private static final byte[] CONTENT = new byte[BLOB_BYTES];
  private static final OptionalLong LENGTH = OptionalLong.of(BLOB_BYTES);
  private static final SealedKey KEY =
      new SealedKey(
          SealedKey.Purpose.STORE, "", Map.of("aws:s3:arn", "arn:aws:s3:::x"), new byte[60]);

  private TinyObjects() {}

  /** Writes the objects with numbers from {@code from} to before {@code to}. */
  static void write(OpenStore store, Bucket bucket, long from, long to)
      throws InterruptedException {
    var room = new Semaphore(IN_FLIGHT);
    var outcome = new CompletableFuture<Boolean>();
    for (long number = from; number < to && !outcome.isDone(); number++) {
      room.acquire();
      var blobId = store.disk().newBlobId(LENGTH);
      var object = object(number, blobId);
      var unused =
          writeBlob(store.disk(), blobId)
              .thenCompose(stored -> store.index().index().put(bucket, object, WriteCondition.NONE))
              .whenComplete(
                  (version, failure) -> {
                    if (failure != null) {
                      outcome.completeExceptionally(failure);
                    }
                    room.release();
                  });
    }
    room.acquire(IN_FLIGHT);
    outcome.complete(true);
    outcome.join();
  }

  static CompletionStage<Void> writeBlob(LocalBlobs disk, String blobId) {
    var writer = disk.begin(blobId, LENGTH);
    return writer.append(CONTENT, BLOB_BYTES).thenCompose(appended -> writer.finish());
  }

  private static ObjectRecord object(long number, String blobId) {
    var now = Instant.now();
    int plainBytes = BLOB_BYTES - 16;
    var extent =
        new Extent(
            1,
            plainBytes,
            blobId,
            KEY,
            new byte[60],
            new byte[72],
            new Extent.Blob(blobId, BLOB_BYTES),
            blobId,
            Optional.empty(),
            now);
    var info =
        new ObjectInfo(
            "tiny/" + (1_000_000_000L + number),
            plainBytes,
            extent.etag(),
            now,
            Map.of(),
            ObjectEncryption.SSE_S3,
            Optional.empty(),
            List.of());
    return new ObjectRecord(info, List.of(extent));
  }
}
