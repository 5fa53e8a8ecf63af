package coffer.node.index.log.raft;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A voter's guard against replacing a leader that has only paused, for a garbage collection or on a
 * busy machine. An election would stop all writes for longer, and add their retries to the load.
 *
 * <p>Longer timeouts would also delay the replacement of a dead leader. But the kernel of a paused
 * process still accepts connections, while a dead one's are refused and those to a lost machine get
 * no answer. So a voter denies pre-votes while its silent leader's port is open, up to {@link
 * #PAUSE_MAX}. Denying a vote is always safe in Raft. Thread-safe.
 */
final class PausedLeader {
  /** The longest pause that causes no election. */
  static final Duration PAUSE_MAX = Duration.ofSeconds(2);

  private final LongSupplier nanoTime;
  private volatile @Nullable Heard last;

  private record Heard(String leader, long at) {}

  PausedLeader(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Records entries or a heartbeat. */
  void heard(String leader) {
    last = new Heard(leader, nanoTime.getAsLong());
  }

  /** The time since the last entries or heartbeat; empty before the first. */
  Optional<Duration> silence() {
    return Optional.ofNullable(last)
        .map(heard -> Duration.ofNanos(nanoTime.getAsLong() - heard.at));
  }

  /**
   * Whether a candidate should get no pre-vote.
   *
   * @param listens whether the port of a peer is open
   */
  boolean denies(String candidate, Predicate<String> listens) {
    var heard = last;
    return heard != null
        && !heard.leader.equals(candidate)
        && nanoTime.getAsLong() - heard.at < PAUSE_MAX.toNanos()
        && listens.test(heard.leader);
  }
}
