package coffer.store.replication;

import coffer.store.event.Backlog;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * How far the destination of a rule is behind.
 *
 * @param searching whether it has yet to look for versions that an earlier rule left pending
 * @param outage what last went wrong at its site since the oldest waiting change was made
 */
public record RuleLag(
    ReplicationRule rule,
    Backlog backlog,
    long seconds,
    Progress progress,
    boolean searching,
    Optional<String> outage) {
  /** The age of the oldest change that waits. */
  public static long seconds(Backlog backlog, Instant now) {
    return backlog
        .oldest()
        .map(at -> Math.max(0, Duration.between(at, now).toSeconds()))
        .orElse(0L);
  }
}
