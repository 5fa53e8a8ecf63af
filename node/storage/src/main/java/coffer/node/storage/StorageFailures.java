package coffer.node.storage;

import coffer.node.storage.ChunkStoreException.Kind;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The translation of storage failures into those of the store. */
public final class StorageFailures {
  private static final Logger LOG = LoggerFactory.getLogger(StorageFailures.class);

  /** It can be shared, since a {@link StoreException} has no stack trace and never changes. */
  private static final StoreException LOST =
      new StoreException(
          Failure.INTERNAL,
          "The data of this object is lost: too many of its copies or shards are missing or"
              + " damaged. Restore the object from a backup, or upload it again.");

  /** The message for a write to a full disk. */
  public static final String NO_ROOM = "There is not enough free disk space to store the object.";

  private StorageFailures() {}

  /** Translates the failures of a stage into those of the store. */
  public static <T extends @Nullable Object> CompletionStage<T> translate(
      CompletionStage<T> stage) {
    return stage.exceptionallyCompose(failed -> CompletableFuture.failedStage(of(failed)));
  }

  /** As {@link #translate}, for the read of a blob's only replica. */
  public static CompletionStage<byte[]> translateRead(CompletionStage<byte[]> read) {
    return read.exceptionallyCompose(
        failed -> {
          if (StageFailure.cause(failed) instanceof ChunkStoreException storage
              && (storage.kind() == Kind.MISSING || storage.kind() == Kind.DAMAGED)) {
            log(storage);
            return CompletableFuture.failedStage(lost());
          }
          return CompletableFuture.failedStage(of(failed));
        });
  }

  private static void log(ChunkStoreException unread) {
    LOG.error(
        "stored data is {}: {}",
        unread.kind() == Kind.MISSING ? "missing" : "damaged",
        unread.getMessage());
  }

  /** The error for data that no replica has. S3 has no code for it; clients know this one. */
  public static StoreException lost() {
    return LOST;
  }

  /** The error for data that a drive or node may have which cannot be asked now. */
  public static StoreException outOfReach() {
    return new StoreException(
        Failure.UNAVAILABLE,
        "The data of this object cannot be read now: too many of the drives or nodes that hold it"
            + " are out of service.");
  }

  /** Whether the failure is that of {@link #lost}. */
  public static boolean isLost(Throwable failed) {
    return failed == LOST;
  }

  public static StoreException of(Throwable failed) {
    return switch (StageFailure.cause(failed)) {
      case StoreException translated -> translated;
      case ChunkStoreException storage -> refused(storage);
      case Throwable other -> {
        LOG.error("storage failed", other);
        yield new StoreException(Failure.INTERNAL);
      }
    };
  }

  public static StoreException refused(ChunkStoreException storage) {
    return switch (storage.kind()) {
      case FULL -> new StoreException(Failure.UNAVAILABLE, NO_ROOM);
      case BUSY -> new StoreException(Failure.BUSY);
      case CLOSED -> new StoreException(Failure.UNAVAILABLE);
      case MISSING, DAMAGED -> {
        log(storage);
        yield new StoreException(Failure.INTERNAL);
      }
      case FAILED -> {
        LOG.error("storage failed", storage);
        yield new StoreException(Failure.UNAVAILABLE);
      }
    };
  }
}
