package coffer.node.backup.replication;

import coffer.kms.stage.Reason;
import coffer.node.config.remote.SignedClient;
import coffer.node.peer.tls.TlsContexts;
import coffer.node.runtime.pace.RateLimit;
import coffer.store.event.Site;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.TrustManager;

/** The connections to one site, and the limits that all of its rules share. */
final class Link implements AutoCloseable {
  /** What is on its way at once: 128 small objects, or 16 streams of large ones. */
  private static final int UNITS = 128;

  private static final int UNITS_OF_STREAM = 8;
  private static final long SMALL_BYTES = 1 << 20;

  /** Under a rate limit fewer bodies are sent at once, or each would look dead to the site. */
  private static final long RATE_OF_UNIT = 64 << 10;

  /** Without it, each wait for the disk or for an answer would be lost to the rate. */
  private static final Duration RATE_CREDIT = Duration.ofMillis(250);

  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

  /** Sockets have no timeout for writes. */
  static final Duration STALL = Duration.ofMinutes(1);

  private final Site site;
  private final Predicate<String> ownNodes;
  private final SignedClient client;
  private final Optional<RateLimit> rate;
  private final int units;
  private final Semaphore free;
  private final Map<String, CompletableFuture<Void>> turns = new ConcurrentHashMap<>();
  private final Map<Thread, Long> writingSince = new ConcurrentHashMap<>();

  /**
   * @param ownNodes whether an id is that of a node of this store
   */
  Link(Site site, String secret, Predicate<String> ownNodes) {
    this.ownNodes = ownNodes;
    this.site = site;
    var keys = new SignedClient.Keys(site.accessKeyId(), secret, Optional.empty());
    var trust = Optional.ofNullable(site.authorities()).map(Link::trust);
    client = new SignedClient(site.endpoint(), site.region(), () -> keys, trust);
    long limit = site.bytesPerSecond();
    rate =
        limit == 0
            ? Optional.empty()
            : Optional.of(
                new RateLimit(limit, RATE_CREDIT, System::nanoTime, RateLimit.Sleeper.THREAD));
    units = limit == 0 ? UNITS : Math.clamp(limit / RATE_OF_UNIT, 1, UNITS);
    free = new Semaphore(units, true);
  }

  private static TrustManager[] trust(String pem) {
    try {
      return new TrustManager[] {TlsContexts.trustOnly(pem.getBytes(StandardCharsets.UTF_8))};
    } catch (CertificateException malformed) {
      throw new IllegalStateException("its certificate authorities are unreadable", malformed);
    }
  }

  Site site() {
    return site;
  }

  boolean isOwnNode(String id) {
    return ownNodes.test(id);
  }

  /** The client for one request. */
  SignedClient client() {
    return client;
  }

  /**
   * Repeats work until it succeeds or is a {@link Refusal}.
   *
   * @param bytes that it sends
   * @param outages is told the reason of each other failure
   */
  <T> T patiently(long bytes, Consumer<String> outages, Supplier<T> work) {
    int needed =
        Math.min(units, bytes <= SMALL_BYTES ? 1 : UNITS_OF_STREAM * Upload.streams(bytes));
    var pause = FIRST_PAUSE;
    while (true) {
      while (!Waits.on(() -> free.tryAcquire(needed, 1, TimeUnit.DAYS))) {
        outages.accept("a version has waited for its turn for a day");
      }
      try {
        return work.get();
      } catch (RuntimeException failure) {
        if (Refusal.is(failure) || Thread.currentThread().isInterrupted()) {
          throw failure;
        }
        outages.accept(Reason.of(failure));
        // The units stay taken for a part of the pause, so a site that is down gets few requests.
        Waits.pause(pause.dividedBy(4));
      } finally {
        free.release(needed);
      }
      Waits.pause(pause);
      pause =
          pause.multipliedBy(2).compareTo(LONGEST_PAUSE) < 0
              ? pause.multipliedBy(2)
              : LONGEST_PAUSE;
    }
  }

  /** Runs work after all that was begun for the same path, by whatever rule or scan. */
  void inTurn(String path, Runnable work) {
    var mine = new CompletableFuture<Void>();
    var before = turns.put(path, mine);
    try {
      if (before != null) {
        Waits.of(before);
      }
      work.run();
    } finally {
      turns.remove(path, mine);
      mine.complete(null);
    }
  }

  /** Writes a piece of a body, within the rate limit. */
  void write(OutputStream to, byte[] bytes, int length) throws IOException {
    try {
      if (rate.isPresent()) {
        rate.get().take(length);
      }
      writingSince.put(Thread.currentThread(), System.nanoTime());
      to.write(bytes, 0, length);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } finally {
      writingSince.remove(Thread.currentThread());
    }
  }

  /** Whether the site has stopped reading a body. Only closing the link ends that write. */
  boolean isStalled() {
    long now = System.nanoTime();
    return writingSince.values().stream().anyMatch(since -> now - since > STALL.toNanos());
  }

  @Override
  public void close() {
    client.close();
  }
}
