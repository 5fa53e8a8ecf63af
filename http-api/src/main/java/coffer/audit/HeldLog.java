package coffer.audit;

import java.util.Comparator;
import java.util.List;

/**
 * An audit log as far as one {@link AuditHolder} has it. A log is what one data folder has written,
 * so a node that goes on in another folder begins another log.
 *
 * @param original whether the holder has written it; else this is a copy
 * @param files oldest first; none if the holder only knows that there is such a log
 * @param retired the number of the last record that the writer has deleted on purpose
 * @param newest the time of a copy's last record, in seconds since 1970; 0 without one
 * @param ended the time at which no holder had the original any more; 0 if that is not known
 */
public record HeldLog(
    String id, boolean original, List<LogFile> files, long retired, long newest, long ended) {

  /** Orders the original last, and before it the copy that reaches furthest. */
  static final Comparator<HeldLog> BY_COMPLETENESS =
      Comparator.comparing(HeldLog::original)
          .thenComparingLong(log -> log.last().number())
          .thenComparingLong(log -> log.last().bytes())
          .thenComparingInt(log -> log.files().size());

  /** A file by the number of its first record. */
  public record LogFile(long number, long bytes) {}

  public HeldLog {
    files = List.copyOf(files);
  }

  /** Returns the log of a node of release 0.5.0, which can be searched, but not read. */
  public static HeldLog ofEarlierRelease(String nodeId) {
    return new HeldLog(nodeId, true, List.of(), 0, 0, 0);
  }

  private LogFile last() {
    return files.isEmpty() ? new LogFile(-1, 0) : files.getLast();
  }
}
