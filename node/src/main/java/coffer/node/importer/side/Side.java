package coffer.node.importer.side;

import coffer.node.client.Answer;
import coffer.node.client.RemoteFailure;
import coffer.node.client.SignedClient;
import coffer.node.client.copy.CopyHeaders;
import coffer.node.config.StartException;
import coffer.stage.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The source or the target. All calls block, and fail with {@link SideFailure}. */
public final class Side {
  private static final Backoff RETRY = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(3));

  /** The id that every MinIO gives the owner of all buckets and objects. */
  private static final String MINIOS_OWNER =
      "<ID>02d6176db174dc93cb1b899f7c6078f08654445fe8cf1b6ce98d8855f66bdbf4</ID>";

  private final String role;
  private final SignedClient client;
  private final Duration patience;

  /**
   * @param role {@code source} or {@code target}
   * @param patience for how long a request is repeated after a failure that may pass
   */
  public Side(String role, SignedClient client, Duration patience) {
    this.role = role;
    this.client = client;
    this.patience = patience;
  }

  public SignedClient client() {
    return client;
  }

  /** This side with one attempt for each request. */
  public Side withoutRetries() {
    return new Side(role, client, Duration.ZERO);
  }

  /** This side in the region in which it answers the GET. Makes one attempt. */
  public Side inRegionOf(String path, Map<String, String> query) {
    try {
      client.send("GET", path, query);
      return this;
    } catch (RemoteFailure failed) {
      var there = client.inRegionOf(failed).orElseThrow(() -> new SideFailure(this, failed));
      once(() -> there.send("GET", path, query));
      return new Side(role, there, patience);
    }
  }

  /** This side in the region of a bucket. Fails unless it has the bucket. */
  public Side forBucket(String bucket) {
    return repeated(() -> inRegionOf("/" + bucket, Listings.ONE_KEY));
  }

  /** Whether the bucket is served by MinIO. A proxy may remove its headers, but not its owner. */
  public boolean isMinio(String bucket) {
    var query = new HashMap<>(Listings.ONE_KEY);
    query.put("fetch-owner", "true");
    var probe = get("/" + bucket, query);
    return probe.header("server").orElse("").toLowerCase(Locale.ROOT).contains("minio")
        || probe.header("x-ratelimit-limit").isPresent()
        || probe.text().contains(MINIOS_OWNER)
        || !probe.text().contains("<Contents>") && ownerOfBucketsIsMinio();
  }

  private boolean ownerOfBucketsIsMinio() {
    try {
      return get("/", Map.of()).text().contains(MINIOS_OWNER);
    } catch (SideFailure failed) {
      if (failed.remote().isPassing()) {
        throw failed;
      }
      return false;
    }
  }

  public Answer get(String path, Map<String, String> query) {
    return send("GET", path, query);
  }

  public Answer send(String method, String path, Map<String, String> query) {
    return send(method, path, query, Map.of(), new byte[0]);
  }

  public Answer send(
      String method,
      String path,
      Map<String, String> query,
      Map<String, String> headers,
      byte[] body) {
    return repeated(() -> once(() -> client.send(method, path, query, headers, body)));
  }

  /** Sends a document, with the checksum that some operations require. */
  public Answer put(String path, Map<String, String> query, byte[] document) {
    return send("PUT", path, query, CopyHeaders.ofDocument(document), document);
  }

  /** As {@link #send}; empty if the answer is 404 for something else than the bucket. */
  public Optional<Answer> find(String method, String path, Map<String, String> query) {
    try {
      return Optional.of(send(method, path, query));
    } catch (SideFailure failed) {
      if (failed.isAbsence()) {
        return Optional.empty();
      }
      throw failed;
    }
  }

  /** Makes a call of {@link #client} without repeating it. */
  public <T> T once(Supplier<T> call) {
    try {
      return call.get();
    } catch (RemoteFailure failed) {
      throw new SideFailure(this, failed);
    }
  }

  /** The failure of a body that this side was sending. */
  public SideFailure broken(IOException failed) {
    return new SideFailure(this, RemoteFailure.unanswered(client.endpoint(), failed));
  }

  /** Repeats work, which may call both sides, while it fails in ways that may pass. */
  public <T> T repeated(Supplier<T> work) {
    long firstFailure = 0;
    for (int pauses = 0; ; pauses++) {
      try {
        return work.get();
      } catch (SideFailure failed) {
        firstFailure = pauses == 0 ? System.nanoTime() : firstFailure;
        if (!failed.remote().isPassing()
            || System.nanoTime() - firstFailure >= patience.toNanos()) {
          throw failed;
        }
        sleep(RETRY.pause(pauses));
      }
    }
  }

  private static void sleep(Duration pause) {
    try {
      long nanos = pause.toNanos();
      TimeUnit.NANOSECONDS.sleep(ThreadLocalRandom.current().nextLong(nanos / 2, nanos));
    } catch (InterruptedException stopped) {
      throw interrupted();
    }
  }

  /** The failure of a thread that was told to stop. */
  public static StartException interrupted() {
    Thread.currentThread().interrupt();
    return new StartException("the import was interrupted");
  }

  @Override
  public String toString() {
    return "the " + role;
  }
}
