package coffer.rig.history;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The history of all clients' calls, with the times of one monotonic clock in nanoseconds since the
 * start of the history. Each call is written to a file when it begins and when it ends, so that an
 * aborted run leaves its history.
 */
public final class History implements AutoCloseable {
  private final long origin = System.nanoTime();
  private final AtomicLong ids = new AtomicLong();
  private final List<Operation> operations = new ArrayList<>();
  private final BufferedWriter lines;

  /**
   * @throws UncheckedIOException if the file cannot be written
   */
  public History(Path file) {
    try {
      lines = Files.newBufferedWriter(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the current time of this history's clock, in ns. */
  public long now() {
    return System.nanoTime() - origin;
  }

  /** Converts a value of {@link System#nanoTime} to this history's clock. */
  public long at(long nanoTime) {
    return nanoTime - origin;
  }

  /** A call that has not ended yet. */
  public record Begun(
      long id,
      int process,
      OperationKind kind,
      Subject subject,
      Optional<Subject> source,
      Condition condition,
      long invoked) {}

  /** Records the begin of a call; to be called before the first byte is sent. */
  public Begun begin(
      int process,
      OperationKind kind,
      Subject subject,
      Optional<Subject> source,
      Condition condition) {
    var call = new Begun(ids.incrementAndGet(), process, kind, subject, source, condition, now());
    synchronized (this) {
      write(JsonLine.of(call));
    }
    return call;
  }

  /**
   * Records the end of a call; to be called after the last byte was received, or after the call
   * failed.
   */
  public Operation end(Begun call, int lostAttempts, int endpoint, Outcome outcome) {
    var operation =
        new Operation(
            call.id(),
            call.process(),
            call.kind(),
            call.subject(),
            call.source(),
            call.condition(),
            call.invoked(),
            now(),
            lostAttempts,
            endpoint,
            outcome);
    synchronized (this) {
      operations.add(operation);
      write(JsonLine.of(operation));
    }
    return operation;
  }

  /** Returns all ended calls, in the order of their ends. */
  public synchronized List<Operation> operations() {
    return List.copyOf(operations);
  }

  private void write(String line) {
    try {
      lines.write(line);
      lines.newLine();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public synchronized void close() {
    try {
      lines.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
