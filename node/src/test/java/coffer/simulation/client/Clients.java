package coffer.simulation.client;

import coffer.kms.stage.Reason;
import coffer.node.peer.placement.Scope;
import coffer.simulation.cluster.SimulatedCluster;
import coffer.simulation.cluster.SimulatedNode;
import coffer.simulation.cluster.Time;
import coffer.simulation.cluster.Violation;
import coffer.simulation.scheduler.Scheduler;
import coffer.simulation.scheduler.SimulatedProcess;
import coffer.simulation.standin.ClientPort;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketConfiguration;
import coffer.store.bucket.BucketKind;
import coffer.store.object.Uploads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes, reads, deletes and re-encrypts objects through random nodes, and records the answers. */
public final class Clients {
  private static final Logger LOG = LoggerFactory.getLogger(Clients.class);
  private static final int KEYS = 24;

  /** Half of all requests go to so many keys, so that they race. The others keep data for long. */
  private static final int HOT_KEYS = 3;

  private static final int LARGE_BYTES = 9 << 20;
  private static final Duration AVAILABLE_WITHIN = Duration.ofMinutes(1);

  private final SimulatedCluster cluster;
  private final RandomGenerator random;
  private final List<Bucket> buckets = new ArrayList<>();
  private final List<Key> keys = new ArrayList<>();
  private final Map<Key, Register> histories = new LinkedHashMap<>();
  private final List<String> inProgress = new ArrayList<>();
  private int values;
  private int acknowledged;
  private boolean paused;

  public Clients(SimulatedCluster cluster, RandomGenerator random) {
    this.cluster = cluster;
    this.random = random;
  }

  /** Creates the buckets and objects, and then sends requests in the background. */
  public void start() {
    createBucket("objects", BucketKind.GENERAL_PURPOSE, Optional.empty());
    if (cluster.setup().zones() == 1) {
      var zone = cluster.any().zone();
      createBucket("objects--" + zone + "--x-s3", BucketKind.DIRECTORY, Optional.of(zone));
    }
    for (int number = 0; number < KEYS; number++) {
      var key = new Key(buckets.get(number % buckets.size()), "key" + number);
      keys.add(key);
      histories.put(key, new Register());
      requireWritable(key, List.of());
    }
    int pauseMillisMax = 1_000 << random.nextInt(3);
    SimulatedProcess.current()
        .spawn(
            () -> {
              while (true) {
                Time.sleep(Duration.ofMillis(random.nextInt(pauseMillisMax)));
                sendAny(cluster.any());
              }
            });
  }

  private void createBucket(String name, BucketKind kind, Optional<String> zone) {
    var id = "%032x".formatted(buckets.size() + 1);
    var bucket =
        new Bucket(
            name,
            kind,
            id,
            Key.ACCOUNT,
            "us-east-1",
            zone,
            zone.map(_ -> "AvailabilityZone"),
            Scheduler.EPOCH,
            BucketConfiguration.INITIAL,
            1);
    Time.retry(
        "a bucket can be created",
        AVAILABLE_WITHIN,
        () -> cluster.any().ask(node -> Key.await(Key.stores(node).buckets().create(bucket))));
    buckets.add(bucket);
  }

  /** Begins a random request, unless the clients are paused. */
  public void sendAny(SimulatedNode through) {
    if (paused) {
      return;
    }
    var key = keys.get(random.nextInt(random.nextBoolean() ? HOT_KEYS : KEYS));
    var content = Content.random(++values, random);
    switch (random.nextInt(12)) {
      case 0, 1, 2, 3 -> write(through, key, content.value(), node -> key.put(node, content));
      case 4 -> write(through, key, content.value(), node -> key.putAsPart(node, content));
      case 5 -> write(through, key, Register.ABSENT, key::delete);
      case 6 -> send(through, "re-encrypt " + key, key::reencrypt);
      default -> read(through, key);
    }
  }

  /** Begins an upload of several stripes, whose client sends a further chunk after each pause. */
  public CompletableFuture<?> upload(SimulatedNode through, List<CompletableFuture<Void>> pauses) {
    var key = keys.get(random.nextInt(HOT_KEYS));
    var content = new Content(++values, LARGE_BYTES, true, pauses);
    return write(through, key, content.value(), node -> key.put(node, content));
  }

  /** Writes an object of its own, and deletes it while the download of it pauses. */
  public CompletableFuture<?> downloadWhileDeleted(SimulatedNode through, Duration pause) {
    var key = new Key(buckets.getFirst(), "download");
    var content = new Content(++values, 3 * LARGE_BYTES, true, List.of());
    return send(
        through,
        "download " + key,
        node -> {
          key.put(node, content);
          return key.read(
              node,
              () -> {
                key.delete(node);
                Time.sleep(pause);
              });
        });
  }

  private CompletableFuture<?> write(
      SimulatedNode through, Key key, int value, ClientPort.Request<?> request) {
    long begun = Scheduler.current().nanos();
    return send(through, "write " + value + " to " + key, node -> request.serve(node) != null)
        .whenComplete(
            (_, failure) -> {
              long ended = failure == null ? Scheduler.current().nanos() : Register.NEVER;
              histories.get(key).add(new Register.Operation(true, value, begun, ended));
            });
  }

  private CompletableFuture<?> read(SimulatedNode through, Key key) {
    long begun = Scheduler.current().nanos();
    return send(through, "read " + key, key::read)
        .thenAccept(
            value ->
                histories
                    .get(key)
                    .add(new Register.Operation(false, value, begun, Scheduler.current().nanos())));
  }

  private <T> CompletableFuture<T> send(
      SimulatedNode through, String what, ClientPort.Request<T> request) {
    var description = what + " through " + through + " at " + Time.now().toMillis() / 1e3;
    inProgress.add(description);
    return through
        .send(request)
        .handle(
            (answer, failure) -> {
              inProgress.remove(description);
              Scheduler.current().record(Objects.hashCode(answer));
              if (failure != null) {
                LOG.debug("{}: failed", description, failure);
                throw new CompletionException(description + ": " + Reason.of(failure), failure);
              }
              LOG.debug("{}: {}", description, answer);
              acknowledged++;
              return answer;
            });
  }

  public void setPaused(boolean paused) {
    this.paused = paused;
  }

  /** The requests that have no answer yet. */
  public List<String> inProgress() {
    return List.copyOf(inProgress);
  }

  /** The number of requests that have succeeded. */
  public int acknowledged() {
    return acknowledged;
  }

  /** Fails the run unless every object can be read soon, and every bucket takes a write. */
  public void requireServedWithout(List<SimulatedNode> avoided) {
    for (var key : keys) {
      Time.retry(
          "every object can be read",
          AVAILABLE_WITHIN,
          () -> read(cluster.anyBut(avoided), key).join());
    }
    keys.stream().limit(buckets.size()).forEach(key -> requireWritable(key, avoided));
  }

  private void requireWritable(Key key, List<SimulatedNode> avoided) {
    Time.retry(
        "writes succeed",
        AVAILABLE_WITHIN,
        () -> {
          var sample = Content.random(++values, random);
          var content = new Content(values, sample.size(), sample.announced(), List.of());
          return write(cluster.anyBut(avoided), key, values, node -> key.put(node, content)).join();
        });
  }

  /** Call this while no request is in progress. */
  public void requireLinearizable() {
    histories.forEach(
        (key, history) ->
            Violation.unlessEmpty(
                "the history is linearizable",
                history.counterexample().stream()
                    .map(operation -> key + ": " + operation)
                    .toList()));
  }

  /** The blobs of all objects, with their scopes. */
  public Map<String, Scope> blobs(SimulatedNode through) {
    return through.ask(
        node -> {
          var blobs = new TreeMap<String, Scope>();
          keys.forEach(key -> key.blobs(node).forEach(id -> blobs.put(id, Scope.of(key.bucket()))));
          return blobs;
        });
  }

  /** Aborts the multipart uploads that faults have interrupted. */
  public void abortUploads() {
    for (var bucket : buckets) {
      ClientPort.Request<?> abortAll =
          node -> {
            var uploads = Key.stores(node).uploads();
            var open = Key.await(uploads.list(new Uploads.ListQuery(bucket, "", "", "", "", 1000)));
            open.uploads()
                .forEach(one -> Key.await(uploads.abort(bucket, one.key(), one.uploadId())));
            return open;
          };
      Time.retry("uploads can be aborted", AVAILABLE_WITHIN, () -> cluster.any().ask(abortAll));
    }
  }
}
