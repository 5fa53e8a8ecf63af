package coffer.audit;

import coffer.logfile.LogQueue;
import coffer.logfile.Rotation;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;

/**
 * An append-only log of audit records, one JSON object per line, which {@link AuditVerification}
 * checks. If the queue is full, callers wait, so that no record is dropped. {@link #close} writes
 * the queued records and syncs the file.
 */
public final class AuditLog implements Audit, AutoCloseable {
  private static final int QUEUE_RECORDS_MAX = 8192;

  private final ObjectMapper json = new ObjectMapper();
  private final AuditWriter files;
  private final LogQueue<byte[]> queue;

  /**
   * Opens the log for appending. Its files are readable by their owner only.
   *
   * @param path of the current file
   * @param key 32 secret bytes of this log alone, which authenticate its records
   */
  public AuditLog(Path path, byte[] key, Rotation rotation, InstantSource clock)
      throws IOException {
    this.files = new AuditWriter(path, key, rotation, clock);
    this.queue = new LogQueue<>("audit log", QUEUE_RECORDS_MAX, files::append);
  }

  @Override
  public void record(Map<String, Object> record) {
    try {
      queue.put(json.writeValueAsBytes(record));
    } catch (JacksonException notJson) {
      throw new IllegalArgumentException("an audit record holds JSON values only", notJson);
    }
  }

  /** Number of records that could not be written. */
  public long lost() {
    return queue.lost();
  }

  @Override
  public void close() throws IOException {
    queue.close();
    files.close();
  }
}
