package coffer.store.event;

import coffer.kms.ring.Bookmarks;
import coffer.kms.ring.KeyRing;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last failure of each target, in the key ring, so that any node can show it. Thread-safe. */
public final class TargetFailures {
  private static final Logger LOG = LoggerFactory.getLogger(TargetFailures.class);

  /** Each change of a row makes all nodes flush. */
  private static final Duration PAUSE = Duration.ofSeconds(30);

  private static final int REASON_CHARS_MAX = 300;
  private static final int LANES_SAVED_MAX = 100;

  /**
   * @param millis since 1970
   * @param lanes the last failures of the target's outboxes, if it has several
   */
  public record LastFailure(
      String reason,
      long millis,
      @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, LastFailure> lanes) {}

  private final KeyRing ring;
  private final Bookmarks<LastFailure> stored;
  private final InstantSource clock;
  private final Map<String, LastFailure> unsaved = new ConcurrentHashMap<>();

  public TargetFailures(KeyRing ring, InstantSource clock) {
    this.ring = ring;
    this.stored = new Bookmarks<>(Optional.of(ring), "failure", LastFailure.class);
    this.clock = clock;
  }

  /**
   * Notes a failed delivery. Never blocks.
   *
   * @param reason a phrase without secrets and keys of objects
   */
  public void failed(String outbox, String reason) {
    var failure = new LastFailure(printable(reason), clock.millis(), Map.of());
    unsaved.compute(
        Outboxes.targetOf(outbox),
        (target, earlier) -> {
          Map<String, LastFailure> lanes =
              earlier == null ? new ConcurrentHashMap<>() : earlier.lanes();
          if (!target.equals(outbox)) {
            lanes.put(outbox, failure);
          }
          return new LastFailure(failure.reason(), failure.millis(), lanes);
        });
  }

  /** A reason, which may quote the target, as a short line of ASCII. */
  public static String printable(String reason) {
    return reason
        .substring(0, Math.min(reason.length(), REASON_CHARS_MAX))
        .replaceAll("[^ -~]", "?");
  }

  /**
   * @param outbox a lane, or the id of a target for all of its lanes
   */
  public Optional<LastFailure> last(String outbox) {
    var target = Outboxes.targetOf(outbox);
    return Stream.concat(Stream.ofNullable(unsaved.get(target)), stored.find(target).stream())
        .flatMap(any -> Stream.ofNullable(target.equals(outbox) ? any : any.lanes().get(outbox)))
        .max(Comparator.comparingLong(LastFailure::millis));
  }

  /** Stores and logs the failures that are due, and forgets those of deleted targets. Blocks. */
  public void save() {
    unsaved.keySet().removeIf(this::isDeleted);
    stored.names().stream().filter(this::isDeleted).forEach(stored::remove);
    unsaved.forEach(
        (target, failure) -> {
          long before = stored.find(target).map(LastFailure::millis).orElse(0L);
          if (Math.abs(clock.millis() - before) >= PAUSE.toMillis()) {
            LOG.warn("a delivery to {} failed: {}", target, failure.reason());
            var lanes =
                failure.lanes().entrySet().stream()
                    .limit(LANES_SAVED_MAX)
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
            stored.save(target, new LastFailure(failure.reason(), failure.millis(), lanes));
            unsaved.remove(target, failure);
          }
        });
  }

  private boolean isDeleted(String targetId) {
    return !targetId.equals(Site.KIND + Site.LOCAL) && ring.read(Target.ROWS + targetId).isEmpty();
  }
}
