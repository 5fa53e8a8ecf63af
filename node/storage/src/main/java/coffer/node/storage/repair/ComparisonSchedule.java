package coffer.node.storage.repair;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.runtime.clock.Intervals;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * The schedule of comparisons between the blobs that a node has and should have: at start, when the
 * map or the drives have changed, periodically, and earlier on request from any thread. A single
 * thread runs the comparisons.
 */
final class ComparisonSchedule {
  private static final Duration AGAIN = Intervals.seconds(15);

  private final Duration interval;
  private final Duration quiet;
  private final InstantSource clock;

  @GuardedBy("this")
  private Instant next = Instant.MIN;

  @GuardedBy("this")
  private Optional<Instant> last = Optional.empty();

  /** Whether blobs are known to be missing that the next comparison must find. */
  @GuardedBy("this")
  private boolean doubtful;

  /**
   * Whether blobs were known to be missing when a comparison began, and no comparison has counted
   * them since.
   */
  @GuardedBy("this")
  private boolean resolving;

  /** Before this time only a comparison that is wanted at once begins. */
  @GuardedBy("this")
  private Instant restUntil = Instant.MIN;

  @GuardedBy("this")
  private ClusterMap map = ClusterMap.hashed(List.of());

  @GuardedBy("this")
  private Instant changedAt = Instant.MIN;

  /** The properties of a member that placement depends on. */
  private record Place(String nodeId, String zone, Member.State state) {}

  /**
   * @param interval between two comparisons
   * @param quiet how long the map and the drives must be unchanged to count as settled
   */
  ComparisonSchedule(Duration interval, Duration quiet, InstantSource clock) {
    this.interval = interval;
    this.quiet = quiet;
    this.clock = clock;
  }

  synchronized void atOnce() {
    next = Instant.MIN;
    restUntil = Instant.MIN;
  }

  /**
   * Delays the next comparison until this time, unless one is wanted at once. Comparisons that
   * repair nothing would otherwise run back to back.
   */
  synchronized void restUntil(Instant time) {
    restUntil = isUrgent() ? Instant.MIN : time;
  }

  /** Requests a comparison soon, to find blobs that may be missing and are not counted. */
  synchronized void again() {
    doubtful = true;
    soon();
  }

  /** Requests a comparison soon, to retry blobs that are counted as missing. */
  void soon() {
    within(AGAIN);
  }

  void within(Duration atMost) {
    by(clock.instant().plus(atMost));
  }

  synchronized void by(Instant latest) {
    next = latest.isBefore(next) ? latest : next;
  }

  /** Updates the map. */
  synchronized void mapIs(ClusterMap current, Instant now) {
    if (!placesAlike(current, map)) {
      changed(now);
    }
    map = current;
  }

  /** Notes that pieces belong elsewhere from now on, or may have gone or come with a drive. */
  synchronized void changed(Instant now) {
    changedAt = now;
    doubtful = true;
    atOnce();
  }

  private static boolean placesAlike(ClusterMap one, ClusterMap other) {
    return one.equals(other)
        || (one.out().equals(other.out())
            && one.layouts().equals(other.layouts())
            && places(one).equals(places(other)));
  }

  private static List<Place> places(ClusterMap map) {
    return map.members().stream()
        .map(member -> new Place(member.nodeId(), member.zone(), member.state()))
        .toList();
  }

  /** Whether a comparison is wanted at once, so that one that is running is out of date. */
  synchronized boolean isUrgent() {
    return next.equals(Instant.MIN);
  }

  /**
   * Whether the given map places pieces as the current one does, and neither the map nor the drives
   * have changed for the quiet time.
   */
  synchronized boolean settled(ClusterMap meant, Instant now) {
    return placesAlike(meant, map) && !now.isBefore(changedAt.plus(quiet));
  }

  synchronized boolean due(Instant now) {
    return !now.isBefore(next) && !now.isBefore(restUntil);
  }

  /** Returns whether it was {@linkplain #isUrgent urgent}. */
  synchronized boolean begun(Instant now) {
    boolean urgent = isUrgent();
    next = now.plus(interval);
    resolving |= doubtful;
    doubtful = false;
    return urgent;
  }

  /** Whether the running comparison has to find blobs that are known to be missing. */
  synchronized boolean resolving() {
    return resolving;
  }

  /**
   * Notes that the comparison has counted all missing pieces. Building them may take much longer.
   */
  synchronized void ended(Instant begun) {
    last = Optional.of(begun);
    resolving = false;
  }

  /** The start of the last comparison; empty while blobs may be missing that it has not counted. */
  synchronized Optional<Instant> last() {
    return doubtful || resolving ? Optional.empty() : last;
  }
}
