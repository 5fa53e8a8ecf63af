package coffer.node.storage;

import coffer.node.runtime.DiskErrors;
import coffer.node.storage.journal.DamagedJournalException;
import coffer.stage.Reason;
import java.io.IOException;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Thrown when the chunk store fails to carry out a call; partial writes never become visible. */
public final class ChunkStoreException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The category of a failure. */
  public enum Kind {
    /** The disk is full; reads still work. */
    FULL,
    /** Too much work is queued. */
    BUSY,
    /** The store is closed or closing. */
    CLOSED,
    /** A chunk that should exist is missing. */
    MISSING,
    /** Acknowledged writes were lost, or a file is damaged. */
    DAMAGED,
    /** Any other failure of the disk or RocksDB. */
    FAILED
  }

  private final Kind kind;

  public ChunkStoreException(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  private ChunkStoreException(Kind kind, Exception cause) {
    super(Reason.of(cause), cause);
    this.kind = kind;
  }

  public static ChunkStoreException of(IOException cause) {
    if (cause instanceof DamagedJournalException) {
      return new ChunkStoreException(Kind.DAMAGED, cause);
    }

    return new ChunkStoreException(DiskErrors.isFull(cause) ? Kind.FULL : Kind.FAILED, cause);
  }

  /** As {@link #of(IOException)} for a read, where an unreadable sector is damage. */
  public static ChunkStoreException ofRead(IOException cause) {
    return DiskErrors.isIoError(cause) ? new ChunkStoreException(Kind.DAMAGED, cause) : of(cause);
  }

  public static ChunkStoreException of(RocksDBException cause) {
    var status = cause.getStatus();
    if (status == null) {
      return new ChunkStoreException(Kind.FAILED, cause);
    }
    if (status.getSubCode() == Status.SubCode.NoSpace) {
      return new ChunkStoreException(Kind.FULL, cause);
    }
    return new ChunkStoreException(isDamage(cause) ? Kind.DAMAGED : Kind.FAILED, cause);
  }

  /** Whether RocksDB has met bytes that the disk has changed, lost or cannot read. */
  public static boolean isDamage(RocksDBException failed) {
    var status = failed.getStatus();
    return (status != null && status.getCode() == Status.Code.Corruption)
        || DiskErrors.isFailedRead(failed);
  }

  public Kind kind() {
    return kind;
  }
}
