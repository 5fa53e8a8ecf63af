package coffer.audit;

import coffer.logfile.LogQueue;
import coffer.logfile.Rotation;
import coffer.store.text.JsonLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An append-only log of audit records, one JSON object per line, which {@link AuditVerification}
 * checks. If the queue is full, callers wait, so that no record is dropped but for those beyond the
 * limits of {@link AnonymousRecords}. {@link #close} writes the queued records and syncs the file.
 */
public final class AuditLog implements Audit, AutoCloseable {
  private static final int QUEUE_RECORDS_MAX = 8192;

  /** CloudTrail's limit of the user agent and the error message. */
  private static final int TEXT_CHARS_MAX = 1024;

  /** A bounded log has so many files at least, so that it loses its records in small steps. */
  private static final int FILES_MIN = 8;

  private static final long SHARE_BYTES_MIN = 8L << 20;
  private static final long SHARE_BYTES_UNKNOWN = 4L << 30;

  private final AuditWriter files;
  private final AnonymousRecords anonymous;
  private final LogQueue<byte[]> queue;

  /**
   * Opens the log for appending. Its files are readable by their owner only.
   *
   * @param path of the current file
   * @param key 32 secret bytes of this log alone, which authenticate its records
   */
  public AuditLog(Path path, byte[] key, Rotation rotation, InstantSource clock)
      throws IOException {
    this(path, key, rotation, shareOf(path.toAbsolutePath().resolveSibling("")), clock);
  }

  /**
   * @param bytesMax the limit of all files, unless the rotation limits their number
   */
  AuditLog(Path path, byte[] key, Rotation rotation, long bytesMax, InstantSource clock)
      throws IOException {
    if (rotation.keptFiles() == 0) {
      long size = Math.min(rotation.size(), bytesMax / FILES_MIN);
      var smaller = new Rotation(size, rotation.age(), 0);
      this.files = new AuditWriter(path, key, smaller, bytesMax - size, clock);
    } else {
      this.files = new AuditWriter(path, key, rotation, Long.MAX_VALUE, clock);
    }
    this.anonymous = new AnonymousRecords(clock);
    this.queue = new LogQueue<>("audit log", QUEUE_RECORDS_MAX, files::append);
  }

  /** The bytes that a log in this folder may have: a twentieth of its disk. */
  static long shareOf(Path folder) throws IOException {
    long disk = Files.getFileStore(folder).getTotalSpace();
    // Some file systems do not tell their size.
    return disk > 0 ? Math.max(disk / 20, SHARE_BYTES_MIN) : SHARE_BYTES_UNKNOWN;
  }

  @Override
  public void record(Map<String, Object> record) {
    if (AnonymousRecords.includes(record)) {
      var line = JsonLine.bytes(AnonymousRecords.shortened(record));
      if (anonymous.admit(line.length)) {
        queue.put(line);
      }
      return;
    }
    var shortened = new LinkedHashMap<>(record);
    for (var name : List.of("userAgent", "errorMessage")) {
      if (record.get(name) instanceof String text) {
        shortened.put(name, AnonymousRecords.shortened(text, TEXT_CHARS_MAX));
      }
    }
    var line = JsonLine.bytes(shortened);
    anonymous.earn(line.length);
    queue.put(line);
  }

  /** Records how many anonymous calls were left out since the last such record, if any. */
  public void countOmitted() {
    anonymous.count(false).map(JsonLine::bytes).ifPresent(queue::put);
  }

  /** Number of records that could not be written. */
  public long lost() {
    return queue.lost();
  }

  @Override
  public void close() throws IOException {
    anonymous.count(true).map(JsonLine::bytes).ifPresent(queue::offer);
    queue.close();
    files.close();
  }
}
