package coffer.simulation.client;

import static coffer.simulation.client.Requests.AVAILABLE_WITHIN;

import coffer.node.peer.placement.BucketHome;
import coffer.node.peer.placement.Scope;
import coffer.simulation.cluster.IndexPlan;
import coffer.simulation.cluster.SimulatedCluster;
import coffer.simulation.cluster.SimulatedNode;
import coffer.simulation.cluster.Time;
import coffer.simulation.cluster.Violation;
import coffer.simulation.scheduler.Scheduler;
import coffer.simulation.scheduler.SimulatedProcess;
import coffer.simulation.standin.ClientPort;
import coffer.store.Failure;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.object.ObjectInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Writes, reads, deletes and re-encrypts objects through random nodes, and records the answers. */
public final class Clients {
  /** The general purpose bucket without versioning. Its keys begin with {@code key}. */
  public static final String BUCKET = "objects";

  private static final int KEYS = 24;

  /** Half of all requests go to so many keys, so that they race. The others keep data for long. */
  private static final int HOT_KEYS = 3;

  /** The keys of the bucket that is in another group than {@link #BUCKET}. */
  private static final int OTHER_KEYS = 8;

  private static final int LARGE_BYTES = 9 << 20;

  private final SimulatedCluster cluster;
  private final RandomGenerator random;
  private final List<Bucket> buckets = new ArrayList<>();
  private final List<Key> keys = new ArrayList<>();
  private final Map<Key, Register> histories = new LinkedHashMap<>();
  private final Map<Key, Stored> lastWritten = new HashMap<>();
  private final Requests requests = new Requests();
  private final BucketClient names;
  private Optional<VersionClient> versions = Optional.empty();
  private Optional<Bucket> earlier = Optional.empty();
  private int bucketsCreated;
  private boolean hasLaterBucket;
  private int values;
  private boolean paused = true;
  private boolean hasAbandoned;

  private record Stored(int value, String etag) {}

  public Clients(SimulatedCluster cluster, RandomGenerator random) {
    this.cluster = cluster;
    this.random = random;
    names = new BucketClient(cluster, requests, random);
  }

  /** Creates the buckets and objects, and then sends requests in the background. */
  public void start() {
    buckets.add(createBucket(BUCKET, BucketKind.GENERAL_PURPOSE, Optional.empty()));
    if (cluster.setup().zones() == 1) {
      var zone = cluster.any().zone();
      var name = "objects--" + zone + "--x-s3";
      buckets.add(createBucket(name, BucketKind.DIRECTORY, Optional.of(zone)));
    }
    createBucket(VersionClient.BUCKET, BucketKind.GENERAL_PURPOSE, Optional.empty());
    versions = Optional.of(new VersionClient(cluster, requests, random));
    for (int number = 0; number < KEYS; number++) {
      var key = new Key(buckets.get(number % buckets.size()), "key" + number);
      keys.add(key);
      histories.put(key, new Register());
      requireWritable(key, List.of());
    }
    if (earlier.isPresent()) {
      requireOnIndexNodes(buckets.getFirst());
      use(earlier.get());
    }
    paused = false;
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

  private Bucket createBucket(String name, BucketKind kind, Optional<String> zone) {
    return create(Key.newBucket(name, ++bucketsCreated, kind, zone), AVAILABLE_WITHIN);
  }

  /** Returns the bucket as it is stored, which names its group if that is not its scope's. */
  private Bucket create(Bucket bucket, Duration limit) {
    var goal = "a bucket can be created";
    Time.retry(
        goal,
        limit,
        () -> cluster.any().ask(node -> Key.await(Key.stores(node).buckets().create(bucket))));
    return cluster.setup().index() == IndexPlan.OFF
        ? bucket
        : Time.retry(goal, limit, () -> cluster.any().ask(on -> Key.findBucket(on, bucket.name())));
  }

  /** Creates a bucket that stays in the region's group. Call it before index nodes are chosen. */
  public void createEarlierBucket() {
    var bucket = createBucket("earlier", BucketKind.GENERAL_PURPOSE, Optional.empty());
    otherKeys(bucket).forEach(key -> requireWritable(key, List.of()));
    earlier = Optional.of(bucket);
  }

  /** Adds a bucket on the index nodes, unless the usual ones are there or will be. */
  public void useIndexNodes(Duration limit) {
    if (cluster.setup().index() == IndexPlan.LATER && !hasLaterBucket) {
      hasLaterBucket = true;
      var kind = BucketKind.GENERAL_PURPOSE;
      var bucket = create(Key.newBucket("later", ++bucketsCreated, kind, Optional.empty()), limit);
      requireOnIndexNodes(bucket);
      use(bucket);
    }
  }

  private static void requireOnIndexNodes(Bucket bucket) {
    Violation.unlessEmpty(
        "the index nodes take new buckets",
        BucketHome.named(bucket).isPresent() ? List.of() : List.of(bucket.name()));
  }

  /** Sends requests to a further bucket from now on. One of its keys becomes a hot one. */
  private void use(Bucket bucket) {
    var others = otherKeys(bucket);
    buckets.add(bucket);
    keys.addAll(HOT_KEYS - 1, others);
  }

  private List<Key> otherKeys(Bucket bucket) {
    var others = IntStream.range(0, OTHER_KEYS).mapToObj(n -> new Key(bucket, "key" + n)).toList();
    others.forEach(key -> histories.putIfAbsent(key, new Register()));
    return others;
  }

  /** As {@link BucketClient#createAndDelete}. */
  public void createAndDeleteBucket(Duration limit) {
    names.createAndDelete(limit);
  }

  /** Begins a random request, unless the clients are paused. */
  public void sendAny(SimulatedNode through) {
    if (paused) {
      return;
    }
    if (cluster.setup().index() != IndexPlan.OFF && random.nextInt(8) == 0) {
      names.sendAny(through);
      return;
    }
    if (random.nextInt(3) == 0) {
      versions.ifPresent(client -> client.sendAny(through));
      return;
    }
    var key = keys.get(random.nextInt(random.nextBoolean() ? HOT_KEYS : keys.size()));
    var content = Content.random(++values, random);
    switch (random.nextInt(12)) {
      case 0, 1, 2 -> write(through, key, content.value(), node -> key.put(node, content));
      case 3, 7 -> writeIfUnchanged(through, key, content);
      case 4 -> write(through, key, content.value(), node -> key.putAsPart(node, content));
      case 5 -> write(through, key, Register.ABSENT, key::delete);
      case 6 -> requests.send(through, "re-encrypt " + key, key::reencrypt);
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
    return requests.send(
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

  /**
   * Writes and deletes two objects of its own. The download of one never starts, and that of the
   * other stops for good. Returns false if this run has done so already.
   */
  public boolean abandonDownloads(SimulatedNode through) {
    if (hasAbandoned) {
      return false;
    }
    hasAbandoned = true;
    var unstarted = new Key(buckets.getFirst(), "unstarted");
    var stopped = new Key(buckets.getFirst(), "stopped");
    var small = new Content(++values, LARGE_BYTES / 64, true, List.of());
    var large = new Content(++values, 2 * LARGE_BYTES, true, List.of());
    through.send(
        node -> {
          unstarted.put(node, small);
          unstarted.open(node);
          unstarted.delete(node);
          stopped.put(node, large);
          return stopped.read(
              node,
              () -> {
                stopped.delete(node);
                new CompletableFuture<Void>().join();
              });
        });
    return true;
  }

  /** Replaces the object only if it is the one whose write was acknowledged last. */
  private void writeIfUnchanged(SimulatedNode through, Key key, Content content) {
    var last = Optional.ofNullable(lastWritten.get(key));
    int expected = last.map(Stored::value).orElse(Register.ABSENT);
    write(
        through,
        key,
        content.value(),
        expected,
        node -> key.putIf(node, content, last.map(Stored::etag)));
  }

  private CompletableFuture<?> write(
      SimulatedNode through, Key key, int value, ClientPort.Request<?> request) {
    return write(through, key, value, Register.ANY, request);
  }

  private CompletableFuture<?> write(
      SimulatedNode through, Key key, int value, int expected, ClientPort.Request<?> request) {
    long begun = Scheduler.current().nanos();
    return requests
        .send(
            through,
            "write " + value + " to " + key + (expected == Register.ANY ? "" : " if " + expected),
            node -> request.serve(node) instanceof ObjectInfo stored ? stored.etag() : "")
        .whenComplete(
            (etag, failure) -> {
              if (failure == null) {
                lastWritten.compute(key, (_, _) -> etag.isEmpty() ? null : new Stored(value, etag));
              }
              boolean refused =
                  Requests.isRefusal(failure, Failure.CONDITION_FAILED, Failure.NO_SUCH_KEY);
              var kind = refused ? Register.Kind.REFUSAL : Register.Kind.WRITE;
              long ended =
                  failure == null || refused ? Scheduler.current().nanos() : Register.NEVER;
              histories.get(key).add(new Register.Operation(kind, value, expected, begun, ended));
            });
  }

  private CompletableFuture<?> read(SimulatedNode through, Key key) {
    long begun = Scheduler.current().nanos();
    return requests
        .send(through, "read " + key, key::read)
        .thenAccept(value -> noteRead(key, value, begun, Scheduler.current().nanos()));
  }

  private void noteRead(Key key, int value, long begunNanos, long endedNanos) {
    histories.get(key).add(Register.Operation.read(value, begunNanos, endedNanos));
  }

  /**
   * Reads and deletes the objects of a copy of {@link #BUCKET}. Each counts as a read of the
   * original during the time in which the copy was made.
   */
  public void readCopy(String bucket, long begunNanos, long endedNanos, Duration limit) {
    var goal = "a restored object can be read and deleted";
    var copies =
        Time.retry(goal, limit, () -> cluster.any().ask(node -> Key.findBucket(node, bucket)));
    for (var key : List.copyOf(keys)) {
      if (key.bucket().name().equals(BUCKET)) {
        var copy = new Key(copies, key.name());
        int value = Time.retry(goal, limit, () -> cluster.any().ask(copy::read));
        noteRead(key, value, begunNanos, endedNanos);
        Time.retry(goal, limit, () -> cluster.any().ask(copy::delete));
      }
    }
  }

  /** A queue of events that a seed lets fill up is a true complaint, until this has emptied it. */
  public void relieveQueue() {
    versions.ifPresent(VersionClient::relieveQueue);
  }

  public void setPaused(boolean paused) {
    this.paused = paused;
  }

  /** The requests that have no answer yet. */
  public List<String> inProgress() {
    return requests.inProgress();
  }

  /** The number of requests that have succeeded. */
  public int acknowledged() {
    return requests.acknowledged();
  }

  /** Fails the run unless every object can be read soon, and every bucket takes a write. */
  public void requireServedWithout(List<SimulatedNode> avoided) {
    for (var key : keys) {
      Time.retry(
          "every object can be read",
          AVAILABLE_WITHIN,
          () -> read(cluster.anyBut(avoided), key).join());
    }
    for (var bucket : buckets) {
      var first = keys.stream().filter(key -> key.bucket().equals(bucket)).findFirst();
      requireWritable(first.orElseThrow(), avoided);
    }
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
  public void requireConsistentHistories() {
    versions.ifPresent(VersionClient::requireExplained);
    names.requireLinearizable();
    histories.forEach(
        (key, history) ->
            Violation.unlessEmpty(
                "the history is linearizable",
                history.counterexample().stream()
                    .map(operation -> key + ": " + operation)
                    .toList()));
  }

  public List<Bucket> generalPurposeBuckets(SimulatedNode through) {
    return through.ask(Key::generalPurposeBuckets);
  }

  /** The blobs of all objects, with their scopes. */
  public Map<String, Scope> blobs(SimulatedNode through) {
    return through.ask(
        node -> {
          var blobs = new TreeMap<String, Scope>();
          for (var key : allVersions(node)) {
            key.blobs(node).forEach(id -> blobs.put(id, Scope.of(key.bucket())));
          }
          return blobs;
        });
  }

  private List<Key> allVersions(SimulatedProcess node) {
    var all = new ArrayList<>(keys);
    all.removeIf(key -> key.bucket().kind() == BucketKind.GENERAL_PURPOSE);
    for (var bucket : Key.generalPurposeBuckets(node)) {
      for (var version : Key.listVersions(node, bucket)) {
        version.object().ifPresent(one -> all.add(new Key(bucket, one.key(), one.versionId())));
      }
    }
    return all;
  }

  /** Aborts the multipart uploads that faults have interrupted. */
  public void abortUploads() {
    for (var bucket : buckets) {
      ClientPort.Request<?> abortAll = node -> Key.abortUploads(node, bucket);
      Time.retry("uploads can be aborted", AVAILABLE_WITHIN, () -> cluster.any().ask(abortAll));
    }
  }
}
