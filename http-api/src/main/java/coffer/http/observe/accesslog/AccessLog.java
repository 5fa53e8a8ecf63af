package coffer.http.observe.accesslog;

import coffer.http.server.CompletedExchange;
import coffer.http.server.ExchangeListener;
import coffer.logfile.LogQueue;
import coffer.logfile.RotatingFile;
import coffer.logfile.Rotation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;

/**
 * The access log of a server, {@code access.log} in a folder, with one {@link AccessLine} a
 * request. Full files are named after the time at which they ended, {@code access-TIME.log}.
 * Requests never wait for it: records that the queue or the disk has no room for are counted.
 */
public final class AccessLog implements ExchangeListener, AutoCloseable {
  private static final int QUEUE_RECORDS_MAX = 4096;

  private final RotatingFile file;
  private final LogQueue<AccessRecord> queue;

  /** Opens the log for appending, in a folder that is created if it is missing. */
  public AccessLog(Path folder, boolean isDataFolder, Rotation rotation, InstantSource clock)
      throws IOException {
    Files.createDirectories(folder);
    file =
        new RotatingFile(
            folder.resolve("access.log"),
            isDataFolder,
            rotation,
            new FullFiles(folder, clock),
            clock);
    queue = new LogQueue<>("access log", QUEUE_RECORDS_MAX, this::write);
  }

  private record FullFiles(Path folder, InstantSource clock) implements RotatingFile.FullFiles {
    private static final String NAME = "access-[0-9]{8}T[0-9]{9}Z\\.log";
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmssSSS'Z'").withZone(ZoneOffset.UTC);

    @Override
    public Path next() {
      return folder.resolve("access-" + TIME.format(clock.instant()) + ".log");
    }

    @Override
    public List<Path> list() throws IOException {
      try (var files = Files.list(folder)) {
        return files.filter(file -> file.getFileName().toString().matches(NAME)).sorted().toList();
      }
    }
  }

  @Override
  public void end(CompletedExchange exchange) {
    queue.offer(AccessRecord.of(exchange));
  }

  private void write(List<AccessRecord> records) throws IOException {
    var lines = new StringBuilder();
    for (var record : records) {
      lines.append(AccessLine.of(record)).append('\n');
    }
    file.append(lines.toString().getBytes(StandardCharsets.US_ASCII));
    file.rotateIfDue();
  }

  /** Number of requests without a line. */
  public long lost() {
    return queue.lost();
  }

  @Override
  public void close() throws IOException {
    queue.close();
    file.close();
  }
}
