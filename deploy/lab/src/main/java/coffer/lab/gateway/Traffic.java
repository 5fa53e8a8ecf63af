package coffer.lab.gateway;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** The rules under way between applications and S3. */
public final class Traffic {
  private static final int SESSIONS_REMEMBERED = 10_000;

  private long seed;
  private final List<AppliedRule> applied = new CopyOnWriteArrayList<>();
  private final Map<String, Instant> sessions =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Instant> eldest) {
          return size() > SESSIONS_REMEMBERED;
        }
      };

  private final Attempts attempts = new Attempts();
  private final RequestIdentities identities = new RequestIdentities();
  private long count;

  /**
   * @param seed decides which requests the rules touch
   */
  public Traffic(long seed) {
    this.seed = seed;
  }

  /** Begins the random decisions and the count of attempts anew. Rules under way keep theirs. */
  public synchronized void restart(long newSeed) {
    seed = newSeed;
    count = 0;
    attempts.forget();
    identities.forget();
  }

  Attempts attempts() {
    return attempts;
  }

  /**
   * Begins a fault, which lasts until the result is closed.
   *
   * @param fault name in the records of the requests that it touches
   */
  public AppliedRule apply(String fault, TrafficRule rule) {
    return apply(fault, rule, Long.MAX_VALUE);
  }

  /**
   * Begins a fault that affects only so many requests. Delays and slow lines are not counted.
   *
   * @param fault name in the records of the requests that it touches
   */
  public synchronized AppliedRule apply(String fault, TrafficRule rule, long requests) {
    var begun =
        new AppliedRule(
            fault, rule, AppliedRule.mix(seed + ++count), new Quota(requests), applied::remove);
    applied.add(begun);
    return begun;
  }

  Interference on(String zone, S3Call call, MessageHead request, Instant now) {
    var token = request.header("x-amz-s3session-token");
    var age = token.map(session -> age(session, now)).orElse(Duration.ZERO);
    // Requests count even without a rule, so that it does not matter at which one a rule begins.
    long identity = identities.next(call, request);
    if (applied.isEmpty()) {
      return Interference.NONE;
    }
    var interference = new Interference();
    for (var rule : applied) {
      boolean spared =
          switch (rule.effect()) {
            case Effect.SessionsEnd(var after) -> token.isEmpty() || age.compareTo(after) < 0;
            case Effect.Answer(var error) -> !error.fits(call, request);
            case Effect.Throttled(var service) -> Service.of(request) != service;
            default -> false;
          };
      double draw = spared ? -1 : rule.draw(zone, call, identity);
      if (draw >= 0) {
        interference.add(rule, draw);
      }
    }
    return interference;
  }

  private synchronized Duration age(String session, Instant now) {
    return Duration.between(sessions.computeIfAbsent(session, any -> now), now);
  }
}
