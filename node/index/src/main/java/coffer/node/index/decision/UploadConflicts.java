package coffer.node.index.decision;

import coffer.node.index.record.UploadRecord;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.object.Uploads.Upload;
import coffer.store.object.WriteCondition;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The detection of changes to a key between the begin of a multipart upload and its conditional
 * completion, which S3 refuses with ConditionalRequestConflict. The upload's row names the object
 * that the key had at the begin, in the header {@link ObjectRow#REPLACED}. Pure functions.
 */
final class UploadConflicts {
  private static final String NO_OBJECT = "none";

  private UploadConflicts() {}

  /** The record to store for a new upload. */
  static UploadRecord begun(IndexView view, Bucket bucket, UploadRecord record) {
    var upload = record.upload();
    var headers = new LinkedHashMap<>(upload.headers());
    headers.put(ObjectRow.REPLACED, identity(ObjectDecisions.row(view, bucket, upload.key())));
    return new UploadRecord(
        new Upload(
            upload.key(),
            upload.uploadId(),
            upload.initiated(),
            headers,
            upload.encryption(),
            upload.etagRule(),
            upload.checksumAlgorithm(),
            upload.checksumType(),
            upload.initiator()),
        record.sealedKey());
  }

  /** Checks an upload whose conditions hold for the present object. */
  static void check(WriteCondition condition, Upload upload, Optional<ObjectRow> present) {
    boolean conditional = condition.ifMatch().isPresent() || condition.ifNoneMatchAny();
    // Uploads that an earlier release began have no such header.
    var before = upload.headers().get(ObjectRow.REPLACED);
    if (conditional && before != null && !before.equals(identity(present))) {
      throw new StoreException(
          Failure.CONFLICT,
          Failure.CONFLICT.message(),
          Map.of(
              "Condition",
              condition.ifMatch().isPresent() ? "If-Match" : "If-None-Match",
              "Key",
              upload.key()));
    }
  }

  /** The headers of the completed object. */
  static Map<String, String> objectHeaders(Upload upload) {
    var headers = new LinkedHashMap<>(upload.headers());
    headers.remove(ObjectRow.REPLACED);
    return headers;
  }

  /** Differs for each write, also of the same data. */
  private static String identity(Optional<ObjectRow> row) {
    return row.map(
            object ->
                Long.toHexString(object.tail())
                    + '-'
                    + Long.toHexString(object.info().lastModified().toEpochMilli()))
        .orElse(NO_OBJECT);
  }
}
