package coffer.node.replication;

import coffer.store.replication.ReplicationRule;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/** The destinations of one lane. What is known of one is found out again from time to time. */
final class Receivers {
  private static final Duration AGE_MAX = Duration.ofMinutes(1);

  private record Known(Receiver receiver, long since) {}

  private final Function<ReplicationRule, Receiver> examine;
  private final Semaphore examining = new Semaphore(1);
  private final Map<String, Known> known = new ConcurrentHashMap<>();

  Receivers(Function<ReplicationRule, Receiver> examine) {
    this.examine = examine;
  }

  /** Blocks. A destination that cannot be examined has not refused any version. */
  Receiver of(ReplicationRule rule) {
    return recent(rule)
        .orElseGet(
            () -> Waits.holding(examining, 1, () -> recent(rule).orElseGet(() -> examined(rule))));
  }

  /** An operator may have changed a destination before asking for a resync. */
  void forget() {
    known.clear();
  }

  private Optional<Receiver> recent(ReplicationRule rule) {
    return Optional.ofNullable(known.get(rule.id()))
        .filter(one -> System.nanoTime() - one.since() < AGE_MAX.toNanos())
        .map(Known::receiver);
  }

  private Receiver examined(ReplicationRule rule) {
    var receiver = Refusal.never(() -> examine.apply(rule));
    known.put(rule.id(), new Known(receiver, System.nanoTime()));
    return receiver;
  }
}
