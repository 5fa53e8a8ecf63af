package coffer.node.bucket;

import coffer.store.session.Session;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Semaphore;

/**
 * The live sessions that one actor of a bucket has issued. When it is full, the user or role with
 * the most sessions loses its oldest, so that a client that creates one for each request hides
 * nobody else. Belongs to its actor, and changes in place, since each CreateSession would copy it.
 */
final class SessionRecord {
  /** Limit of the sessions of one bucket. */
  static final int SESSIONS_MAX = 1000;

  /** So many fit into a message between nodes, of 256 KiB, even with the longest names. */
  static final int PAGE_MAX = 100;

  private final Semaphore room;
  private final TreeMap<Long, Session> byNumber = new TreeMap<>();
  private final Map<String, ArrayDeque<Long>> byIssuer = new HashMap<>();
  private String id = "";
  private long count;
  private long omittedUntilMillis;

  /**
   * Begins an empty record.
   *
   * @param room a permit for each session that the node's actors may still record
   */
  SessionRecord(Semaphore room) {
    this.room = room;
  }

  /** Tells this record from those of the bucket's other actors; empty until its first session. */
  String id() {
    return id;
  }

  /** Whether losing the record would lose nothing. */
  boolean isIdle(long nowMillis) {
    return byNumber.isEmpty() && omittedUntilMillis <= nowMillis;
  }

  void add(Session session, long nowMillis) {
    if (id.isEmpty()) {
      id = UUID.randomUUID().toString();
    }
    byNumber.put(++count, session);
    byIssuer.computeIfAbsent(issuer(session), _ -> new ArrayDeque<>()).addLast(count);
    if (byNumber.size() <= SESSIONS_MAX && room.tryAcquire()) {
      return;
    }
    long oldest = byNumber.firstKey();
    var dropped =
        remove(
            byNumber.firstEntry().getValue().expiresMillis() <= nowMillis
                ? oldest
                : Collections.max(
                        byIssuer.values(),
                        Comparator.<ArrayDeque<Long>>comparingInt(ArrayDeque::size)
                            .thenComparingLong(numbers -> -numbers.getFirst()))
                    .getFirst());
    omittedUntilMillis = Math.max(omittedUntilMillis, dropped.expiresMillis());
  }

  private static String issuer(Session session) {
    return session.names().getLast();
  }

  /** Leaves the session's permit to the caller. */
  private Session remove(long number) {
    var session = Objects.requireNonNull(byNumber.remove(number));
    byIssuer.computeIfPresent(
        issuer(session),
        (_, numbers) -> numbers.remove(number) && numbers.isEmpty() ? null : numbers);
    return session;
  }

  /** Forgets the sessions that have expired at that time, and frees their room. */
  void expire(long nowMillis) {
    var expired =
        byNumber.entrySet().stream()
            .filter(entry -> entry.getValue().expiresMillis() <= nowMillis)
            .map(Map.Entry::getKey)
            .toList();
    expired.forEach(this::remove);
    room.release(expired.size());
  }

  /**
   * Returns the sessions after a position.
   *
   * @param after 0, or the {@code next} of the page before
   */
  BucketActor.Listed page(long after, long nowMillis) {
    var sessions = new ArrayList<Session>();
    long last = after;
    for (var entry : byNumber.tailMap(after, false).entrySet()) {
      if (sessions.size() == PAGE_MAX) {
        return new BucketActor.Listed(id, sessions, omittedUntilMillis > nowMillis, last);
      }
      last = entry.getKey();
      if (entry.getValue().expiresMillis() > nowMillis) {
        sessions.add(entry.getValue());
      }
    }
    return new BucketActor.Listed(id, sessions, omittedUntilMillis > nowMillis, 0);
  }
}
