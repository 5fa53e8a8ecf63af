package coffer.node.index.record;

import coffer.kms.envelope.SealedKey;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.object.Uploads;
import java.util.Map;

/**
 * The index's record of a multipart upload.
 *
 * @param sealedKey the key that wraps its parts' data keys
 */
public record UploadRecord(Uploads.Upload upload, SealedKey sealedKey) {
  private static final String COMPLETED = "UploadCompleted";

  /** The failure of an abort that comes after the completion, as long as the index remembers it. */
  public static StoreException completed() {
    return new StoreException(
        Failure.NO_SUCH_UPLOAD, Failure.NO_SUCH_UPLOAD.message(), Map.of(COMPLETED, "true"));
  }

  /** Whether the failure is that of {@link #completed}. */
  public static boolean isCompleted(StoreException failure) {
    return failure.details().containsKey(COMPLETED);
  }
}
