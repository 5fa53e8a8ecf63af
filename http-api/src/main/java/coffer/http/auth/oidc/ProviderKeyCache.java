package coffer.http.auth.oidc;

import com.nimbusds.jose.JWSHeader;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The keys of providers, fetched at first use and kept for an hour. An unknown key ID makes it
 * fetch them again, because providers rotate their keys. Anybody can send one, so that happens at
 * most every ten seconds, and tokens of known keys neither wait for it nor fail with it.
 * Thread-safe.
 */
final class ProviderKeyCache {
  private static final Duration KEPT = Duration.ofHours(1);
  private static final Duration PAUSE = Duration.ofSeconds(10);

  private final KeySource source;
  private final Clock clock;
  private final Map<String, Fetch> lastGood = new HashMap<>();
  private final Map<String, Fetch> latest = new HashMap<>();

  /** The source of a provider's keys. */
  @FunctionalInterface
  interface KeySource {
    /** Does not block, and completes in time. Fails with IamException. */
    CompletionStage<ProviderKeys> fetch(String providerUrl);
  }

  private record Fetch(Instant begun, CompletableFuture<ProviderKeys> keys) {
    boolean isWithin(Duration age, Instant now) {
      return now.isBefore(begun.plus(age));
    }
  }

  ProviderKeyCache(KeySource source, Clock clock) {
    this.source = source;
    this.clock = clock;
  }

  /** The keys by which to judge a token with this header. */
  synchronized CompletionStage<ProviderKeys> keys(String providerUrl, JWSHeader header) {
    var now = clock.instant();
    var good = lastGood.get(providerUrl);
    if (good != null
        && good.isWithin(KEPT, now)
        && !good.keys().resultNow().matching(header).isEmpty()) {
      return good.keys();
    }
    var last = latest.get(providerUrl);
    return last != null && (last.isWithin(PAUSE, now) || !last.keys().isDone())
        ? last.keys()
        : fetch(providerUrl, now);
  }

  private CompletionStage<ProviderKeys> fetch(String providerUrl, Instant now) {
    lastGood.values().removeIf(old -> !old.isWithin(KEPT, now));
    latest.values().removeIf(old -> !old.isWithin(KEPT, now));
    var keys = source.fetch(providerUrl).thenApply(fetched -> keep(providerUrl, now, fetched));
    latest.put(providerUrl, new Fetch(now, keys.toCompletableFuture()));
    return keys;
  }

  private synchronized ProviderKeys keep(String providerUrl, Instant begun, ProviderKeys keys) {
    lastGood.put(providerUrl, new Fetch(begun, CompletableFuture.completedFuture(keys)));
    return keys;
  }
}
