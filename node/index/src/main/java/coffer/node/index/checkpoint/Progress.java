package coffer.node.index.checkpoint;

import coffer.node.index.checkpoint.Installation.Step;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How far a receiver is, for the status and the node's log. Safe for use by several threads. */
final class Progress {
  private static final Logger LOG = LoggerFactory.getLogger(Progress.class);
  private static final Duration LOG_PAUSE = Duration.ofSeconds(10);

  private final String group;
  private final InstantSource clock;
  private Optional<Installation> now = Optional.empty();
  private Instant advanced;
  private Instant logged;

  Progress(String group, InstantSource clock) {
    this.group = group;
    this.clock = clock;
    advanced = clock.instant();
    logged = advanced;
  }

  synchronized Optional<Installation> now() {
    return now;
  }

  /** The time since something arrived, or since the start. */
  synchronized Duration stalled() {
    return Duration.between(advanced, clock.instant());
  }

  synchronized void files(String source, long receivedBytes, long totalBytes) {
    show(new Installation(group, source, Step.FILES, receivedBytes, totalBytes));
  }

  /** Notes that something has arrived, or was completed, in a step. */
  synchronized void advance(String source, Step step, long fileBytes) {
    advanced = clock.instant();
    var before = now.filter(known -> known.source().equals(source));
    long total = before.map(Installation::totalBytes).orElse(0L);
    long received = before.map(Installation::receivedBytes).orElse(0L) + fileBytes;
    show(new Installation(group, source, step, Math.min(received, total), total));
  }

  synchronized void end() {
    now = Optional.empty();
  }

  private void show(Installation next) {
    boolean sameStep = now.filter(known -> known.step() == next.step()).isPresent();
    now = Optional.of(next);
    if (sameStep && clock.instant().isBefore(logged.plus(LOG_PAUSE))) {
      return;
    }
    logged = clock.instant();
    LOG.info(
        "{}: catching up from node {}: {}",
        group,
        next.source(),
        switch (next.step()) {
          case FILES -> next.receivedBytes() + " of " + next.totalBytes() + " bytes of its files";
          case VERIFYING -> "verifying its rows";
          case ENTRIES -> "applying the entries that it has kept";
        });
  }
}
