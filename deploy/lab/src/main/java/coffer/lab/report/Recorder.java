package coffer.lab.report;

import coffer.lab.cluster.RootClient;
import coffer.lab.fault.InjectedFault;
import coffer.lab.gateway.Execution;
import coffer.lab.gateway.RequestListener;
import coffer.lab.gateway.RequestRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The record of all requests of a lab: a line in a file for each, and the figures for the report.
 */
public final class Recorder implements RequestListener, AutoCloseable {
  private final RequestLog log;
  private final FaultContacts contacts = new FaultContacts();
  private final AtomicInteger inProgress = new AtomicInteger();
  private volatile Recording recording = new Recording("Lab", Instant.now());
  private volatile Optional<IOException> unwritten = Optional.empty();

  /**
   * @param file for the requests, replaced if it exists
   */
  public Recorder(Path file) throws IOException {
    this.log = new RequestLog(file);
  }

  @Override
  public void begun() {
    inProgress.incrementAndGet();
  }

  @Override
  public void completed(RequestRecord attempt, Execution execution) {
    try {
      if (!attempt.client().startsWith(RootClient.USER_AGENT)) {
        add(attempt, execution);
      }
    } finally {
      // Whoever sees no request in progress finds them all in the report.
      inProgress.decrementAndGet();
    }
  }

  /** Takes note that a fault has begun or ended. */
  public void changed(InjectedFault fault) {
    contacts.changed(fault);
  }

  private void add(RequestRecord attempt, Execution execution) {
    recording.add(attempt, execution);
    contacts.add(attempt);
    try {
      log.write(attempt);
    } catch (IOException full) {
      // The report does without the file; the end of the lab says so.
      unwritten = Optional.of(full);
    }
  }

  /** Begins the figures anew. The file goes on. */
  public void restart(String title) {
    contacts.restart();
    recording = new Recording(title, Instant.now());
  }

  /** The objects written since the begin of the figures. */
  public WrittenObjects written() {
    return recording.written();
  }

  /** Returns the changes since the begin of the figures whose answer did not reach the client. */
  public LostAnswers lostAnswers() {
    return recording.lostAnswers();
  }

  /**
   * Returns the report up to now.
   *
   * @param faults all since the lab started
   */
  public Report report(List<InjectedFault> faults) {
    int unanswered = inProgress.get();
    var now = Instant.now();
    var current = recording;
    var spans =
        faults.stream()
            .filter(fault -> fault.ended().orElse(now).isAfter(current.began()))
            .map(fault -> span(fault, current.began(), now))
            .toList();
    return current.report(spans, unanswered, now);
  }

  private Report.FaultSpan span(InjectedFault fault, Instant from, Instant now) {
    double begin = Recording.seconds(Duration.between(from, fault.began()));
    double end = Recording.seconds(Duration.between(from, fault.ended().orElse(now)));
    return new Report.FaultSpan(
        fault.injection().toString(),
        Math.max(0, begin),
        end,
        fault.ended().isEmpty(),
        contacts.of(fault));
  }

  /** Writes what is not yet in the file. */
  public void flush() throws IOException {
    log.flush();
  }

  @Override
  public void close() throws IOException {
    log.close();
    if (unwritten.isPresent()) {
      throw unwritten.get();
    }
  }
}
