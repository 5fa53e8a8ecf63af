package coffer.bench.turn;

import java.util.Optional;
import org.HdrHistogram.Histogram;

/**
 * The measurements of a side in one turn.
 *
 * @param seconds duration of the turn
 * @param nanos latencies
 * @param bytes transferred content
 * @param cpuMicros CPU time of all server processes per operation; NaN if unknown
 * @param residentBytes resident memory of all server processes at the end; NaN if unknown
 * @param disk what the turn cost the disks
 */
public record Turn(
    double seconds,
    Histogram nanos,
    long bytes,
    int errors,
    Optional<String> error,
    double cpuMicros,
    double residentBytes,
    Disk disk) {

  /**
   * The use of disks and sockets in a turn.
   *
   * @param writtenBytes by all server processes; NaN if unknown
   * @param flushes of all disks of this machine, whoever asked for them; NaN if unknown
   * @param readCallBytes what the servers have read from files and sockets; NaN if unknown
   * @param writeCallBytes what they have written to files and sockets; NaN if unknown
   */
  public record Disk(
      double writtenBytes, double flushes, double readCallBytes, double writeCallBytes) {
    public static final Disk UNKNOWN = new Disk(Double.NaN, Double.NaN, Double.NaN, Double.NaN);
  }

  /** Returns the number of successful operations. */
  public long operations() {
    return nanos.getTotalCount();
  }
}
