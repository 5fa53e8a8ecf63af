package coffer.http.auth.oidc;

import coffer.cache.Caches;
import com.github.benmanes.caffeine.cache.Cache;
import com.nimbusds.jose.JWSHeader;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;

/**
 * The keys of providers, fetched at first use and kept for an hour. An unknown key ID makes it
 * fetch them again, because providers rotate their keys. Anybody can send one, so that happens at
 * most every ten seconds, and tokens of known keys neither wait for it nor fail with it.
 * Thread-safe.
 */
final class ProviderKeyCache {
  private static final Duration KEPT = Duration.ofHours(1);
  private static final Duration PAUSE = Duration.ofSeconds(10);
  private static final int HEAP_DIVISOR = 128;
  private static final int FAILURE_BYTES = 1024;

  private final KeySource source;
  private final Clock clock;
  private final Cache<String, Fetch> lastGood = fetches();

  /** Failures count here too. One that is under way has no keys to weigh yet. */
  private final Cache<String, Fetch> latest = fetches();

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

    long bytes() {
      return keys.state() == Future.State.SUCCESS ? keys.resultNow().bytes() : FAILURE_BYTES;
    }
  }

  ProviderKeyCache(KeySource source, Clock clock) {
    this.source = source;
    this.clock = clock;
  }

  private static Cache<String, Fetch> fetches() {
    return Caches.<String, Fetch>ofHeap(HEAP_DIVISOR, (url, fetch) -> url.length() + fetch.bytes())
        .expireAfterWrite(KEPT)
        .build();
  }

  /** The keys by which to judge a token with this header. */
  synchronized CompletionStage<ProviderKeys> keys(String providerUrl, JWSHeader header) {
    var now = clock.instant();
    var good = lastGood.getIfPresent(providerUrl);
    if (good != null
        && good.isWithin(KEPT, now)
        && !good.keys().resultNow().matching(header).isEmpty()) {
      return good.keys();
    }
    var last = latest.getIfPresent(providerUrl);
    return last != null && (last.isWithin(PAUSE, now) || !last.keys().isDone())
        ? last.keys()
        : fetch(providerUrl, now);
  }

  private CompletionStage<ProviderKeys> fetch(String providerUrl, Instant now) {
    var keys = source.fetch(providerUrl).thenApply(fetched -> keep(providerUrl, now, fetched));
    latest.put(providerUrl, new Fetch(now, keys.toCompletableFuture()));
    return keys;
  }

  private synchronized ProviderKeys keep(String providerUrl, Instant begun, ProviderKeys keys) {
    var good = new Fetch(begun, CompletableFuture.completedFuture(keys));
    lastGood.put(providerUrl, good);
    latest.put(providerUrl, good);
    return keys;
  }
}
