package coffer.http.observe.delivery;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The log lines that wait for their delivery, in memory only. Their total size is limited; lines
 * whose delivery has failed give way to new ones, so that one target cannot stop the logs of all
 * others. Safe for use by several threads.
 */
final class LogBuffers {
  private final int objectBytes;
  private final long bytesMax;
  private final Map<Source, Buffer> buffers = new LinkedHashMap<>();
  private final Deque<Batch> failed = new ArrayDeque<>();
  private long bytes;
  private long displaced;

  /**
   * The origin of lines that become one object.
   *
   * @param xml the configuration of logging at the time of the requests
   * @param day of the requests
   */
  record Source(String bucket, String account, String xml, LocalDate day) {}

  /**
   * Lines for one object.
   *
   * @param taken when it was taken from the buffers; part of its key, as {@code unique} is, so that
   *     a repeated delivery replaces the first
   */
  record Batch(Source source, byte[] lines, int records, Instant taken, String unique) {}

  private static final class Buffer {
    private final ByteArrayOutputStream lines = new ByteArrayOutputStream(4096);
    private int records;
  }

  /**
   * @param objectBytes size from which lines are delivered at once
   * @param bytesMax of all lines that have not been delivered
   */
  LogBuffers(int objectBytes, long bytesMax) {
    this.objectBytes = objectBytes;
    this.bytesMax = bytesMax;
  }

  /** Adds a line; returns false if there is no room. */
  synchronized boolean add(Source source, String line) {
    while (bytes + line.length() + 1 > bytesMax) {
      var oldest = failed.pollFirst();
      if (oldest == null) {
        return false;
      }
      delivered(oldest);
      displaced += oldest.records();
    }
    var buffer = buffers.computeIfAbsent(source, made -> new Buffer());
    buffer.lines.writeBytes(line.getBytes(StandardCharsets.US_ASCII));
    buffer.lines.write('\n');
    buffer.records++;
    bytes += line.length() + 1;
    return true;
  }

  /** Takes the lines of a bucket if there are enough for an object. */
  synchronized Optional<Batch> takeFull(Source source, Instant now) {
    var buffer = buffers.get(source);
    if (buffer == null || buffer.lines.size() < objectBytes) {
      return Optional.empty();
    }
    buffers.remove(source);
    return Optional.of(batch(source, buffer, now));
  }

  /** Takes all lines, the failed ones first. They count until they are {@link #delivered}. */
  synchronized List<Batch> takeAll(Instant now) {
    var batches = new ArrayList<>(failed);
    failed.clear();
    buffers.forEach((source, buffer) -> batches.add(batch(source, buffer, now)));
    buffers.clear();
    return batches;
  }

  private static Batch batch(Source source, Buffer buffer, Instant now) {
    return new Batch(source, buffer.lines.toByteArray(), buffer.records, now, LogDelivery.unique());
  }

  /** Makes room for others. */
  synchronized void delivered(Batch batch) {
    bytes -= batch.lines().length;
  }

  /** Takes back lines whose delivery has failed, for as long as there is room. */
  synchronized void failed(Batch batch) {
    failed.addLast(batch);
  }

  /** Number of failed lines that are still there. */
  synchronized long failedRecords() {
    return failed.stream().mapToLong(Batch::records).sum();
  }

  /** Number of failed lines that have given way to newer ones. */
  synchronized long displacedRecords() {
    return displaced;
  }
}
