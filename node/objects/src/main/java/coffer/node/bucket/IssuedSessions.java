package coffer.node.bucket;

import coffer.node.bucket.SessionNode.Doubt;
import coffer.store.session.Session;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;

/**
 * Which records have the live sessions that this node has answered with. An actor cannot know what
 * it has missed before its start, while it was bypassed, or beside a second one; all nodes together
 * do. Thread-safe.
 */
final class IssuedSessions {
  /** In place of a record's id, for a session that no actor has confirmed. */
  static final String UNRECORDED = "none";

  static final int BUCKETS_MAX = 10_000;

  private final Clock clock;
  private final long startedUntilMillis;
  private final Map<String, Issued> byBucket = new HashMap<>();
  private long forgottenUntilMillis;

  /**
   * The sessions of one bucket.
   *
   * @param recordId of the record that has the last one
   * @param untilMillis when all have expired
   * @param othersUntilMillis when all have expired that may be in another record, or in none
   */
  private record Issued(String recordId, long untilMillis, long othersUntilMillis) {
    Issued then(Issued next) {
      return new Issued(
          next.recordId,
          Math.max(untilMillis, next.untilMillis),
          recordId.equals(next.recordId) ? othersUntilMillis : untilMillis);
    }
  }

  IssuedSessions(Clock clock) {
    this.clock = clock;
    startedUntilMillis = clock.millis() + Session.LIFETIME.toMillis();
  }

  synchronized void add(String bucket, String recordId, long expiresMillis) {
    byBucket.merge(bucket, new Issued(recordId, expiresMillis, 0), Issued::then);
    if (byBucket.size() > BUCKETS_MAX) {
      long now = clock.millis();
      byBucket.values().removeIf(issued -> issued.untilMillis <= now);
      if (byBucket.size() > BUCKETS_MAX / 2) {
        byBucket.clear();
        forgottenUntilMillis = now + Session.LIFETIME.toMillis();
      }
    }
  }

  /** Why a record may lack sessions of this node. */
  synchronized Doubt doubt(String bucket, String recordId) {
    long now = clock.millis();
    var issued = byBucket.getOrDefault(bucket, new Issued(recordId, 0, 0));
    long missingUntil =
        issued.recordId.equals(recordId) ? issued.othersUntilMillis : issued.untilMillis;
    if (now < Math.max(missingUntil, forgottenUntilMillis)) {
      return Doubt.UNRECORDED;
    }
    return now < startedUntilMillis ? Doubt.STARTED : Doubt.NONE;
  }
}
