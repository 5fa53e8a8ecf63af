package coffer.node.storage;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.kms.stage.StageFailure;
import coffer.node.storage.ChunkStoreException.Kind;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The translation of storage failures into S3 errors. */
public final class StorageFailures {
  private static final Logger LOG = LoggerFactory.getLogger(StorageFailures.class);
  private static final String LOST =
      "The data of this object is lost: every stored copy is missing or damaged. Restore the object"
          + " from a backup, or upload it again.";

  private StorageFailures() {}

  /** Translates the failures of a stage into S3 errors. */
  public static <T extends @Nullable Object> CompletionStage<T> translate(
      CompletionStage<T> stage) {
    return stage.exceptionallyCompose(failed -> CompletableFuture.failedStage(toS3(failed)));
  }

  /** As {@link #translate}, for the read of a blob's only replica. */
  public static CompletionStage<byte[]> translateRead(CompletionStage<byte[]> read) {
    return read.exceptionallyCompose(
        failed -> {
          if (StageFailure.cause(failed) instanceof ChunkStoreException storage
              && (storage.kind() == Kind.MISSING || storage.kind() == Kind.DAMAGED)) {
            LOG.error("storage: {}", storage.getMessage());
            return CompletableFuture.failedStage(lost());
          }
          return CompletableFuture.failedStage(toS3(failed));
        });
  }

  /** The error for data that no replica has. S3 has no code for it; clients know this one. */
  public static S3Exception lost() {
    return new S3Exception(S3Error.InternalError, LOST);
  }

  /** Whether the failure is that of {@link #lost}. */
  public static boolean isLost(Throwable failed) {
    return failed instanceof S3Exception && LOST.equals(failed.getMessage());
  }

  public static S3Exception toS3(Throwable failed) {
    return switch (StageFailure.cause(failed)) {
      case S3Exception translated -> translated;
      case ChunkStoreException storage -> refused(storage);
      case Throwable other -> {
        LOG.error("storage failed", other);
        yield new S3Exception(S3Error.InternalError);
      }
    };
  }

  public static S3Exception refused(ChunkStoreException storage) {
    return switch (storage.kind()) {
      case FULL ->
          new S3Exception(
              S3Error.ServiceUnavailable,
              "There is not enough free disk space to store the object.");
      case BUSY -> new S3Exception(S3Error.SlowDown);
      case CLOSED -> new S3Exception(S3Error.ServiceUnavailable);
      case MISSING, DAMAGED -> {
        LOG.error("storage: {}", storage.getMessage());
        yield new S3Exception(S3Error.InternalError);
      }
      case FAILED -> {
        LOG.error("storage failed", storage);
        yield new S3Exception(S3Error.ServiceUnavailable);
      }
    };
  }
}
