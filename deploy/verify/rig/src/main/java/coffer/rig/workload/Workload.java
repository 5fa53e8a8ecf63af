package coffer.rig.workload;

import coffer.lab.cluster.ClusterUnderTest;
import coffer.rig.history.Condition;
import coffer.rig.history.History;
import coffer.rig.history.Operation;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.Supplier;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * The load of all clients on all buckets. The operations of a client are determined by the seed and
 * its number; their interleaving is not.
 */
public final class Workload {
  /** Limit of the last calls: four attempts of the SDK with a read timeout of 30 s each. */
  private static final Duration LAST_CALLS = Duration.ofSeconds(150);

  private static final Duration ERROR_PAUSE = Duration.ofMillis(100);

  /** Number of readers for all endpoints; at least one per endpoint. */
  private static final int READERS = 12;

  /** Operations of other clients per read of a read-only client. */
  private static final int OPERATIONS_PER_READ = 4;

  private static final Duration STEADY_PAUSE = Duration.ofMillis(500);
  private static final int STEADY_BYTES = 1024;
  private static final Duration RECONNECT_INTERVAL = Duration.ofSeconds(5);

  private static final Duration FINAL_READ_MAX = Duration.ofSeconds(60);

  private static final int STILL_BYTES = ValueSizes.FILE_MIN + 1024;

  /** Enough for 5+4. */
  private static final int STILL_CODED_BYTES = 6 * ValueSizes.FILE_MIN;

  /** The number of the client that prepares and mends the buckets. */
  private static final int OWNER = -1;

  private final ClusterUnderTest cluster;
  private final History history;
  private final long seed;
  private final int clients;
  private final int rate;
  private final TestBuckets buckets;
  private List<TestBucket> spaces;

  /** Shared by the clients for each operation; whoever takes it alone has the buckets alone. */
  private final ReadWriteLock turn = new ReentrantReadWriteLock(true);

  private volatile boolean stopped;
  private final ErrorCounts errors = new ErrorCounts();
  private final ErrorCounts finalErrors = new ErrorCounts();
  private final AtomicInteger moves = new AtomicInteger();

  /**
   * Creates the buckets.
   *
   * @param run part of the bucket names
   * @param rate limit of operations per second, for all clients together
   */
  public Workload(
      ClusterUnderTest cluster, History history, long seed, String run, int clients, int rate) {
    this.cluster = cluster;
    this.history = history;
    this.seed = seed;
    this.clients = clients;
    this.rate = rate;
    this.buckets = new TestBuckets(cluster, run);
    this.spaces = buckets.all();
  }

  /** Creates two more general purpose buckets. Call it before any load. */
  public void addLaterBuckets() {
    buckets.addLater(cluster);
    spaces = buckets.all();
  }

  /** Returns the names of the buckets. */
  public List<String> buckets() {
    return spaces.stream().map(TestBucket::bucket).toList();
  }

  /** Returns the errors under load. */
  public ErrorCounts errors() {
    return errors;
  }

  /** Returns the errors of the final reads. */
  public ErrorCounts finalErrors() {
    return finalErrors;
  }

  /** Returns how often clients switched to another endpoint because they could not connect. */
  public int moves() {
    return moves.get();
  }

  /**
   * Writes objects that the load leaves alone, each large enough for a file of its own.
   *
   * @param zone of directory buckets; empty for general purpose buckets
   */
  public void writeStill(String zone) {
    try (var connection = Connection.to(cluster, 0)) {
      var requests = ownerRequests(connection);
      for (var space : buckets.of(zone)) {
        var keys = space.stillKeys();
        keys.forEach(
            key ->
                requests.put(
                    space,
                    key,
                    keys.indexOf(key) < 2 ? STILL_CODED_BYTES : STILL_BYTES,
                    Condition.NONE));
      }
    }
  }

  /**
   * Holds the clients back, and {@linkplain Salvage puts the buckets of a group in order} after its
   * recovery.
   *
   * @param zone of directory buckets; empty for general purpose buckets
   * @param gone whether the buckets were lost, and have to be created again
   * @return for each object whose bytes were lost, the HEAD that found it
   * @throws IOException if the cluster refuses
   */
  public List<Operation> salvage(String zone, boolean gone)
      throws IOException, InterruptedException {
    turn.writeLock().lockInterruptibly();
    try (var connection = Connection.to(cluster, 0)) {
      if (gone) {
        buckets.create(connection.s3(), zone);
      }
      var salvage = new Salvage(ownerRequests(connection), connection.s3());
      var unreadable = new ArrayList<Operation>();
      for (var space : buckets.of(zone)) {
        unreadable.addAll(salvage.clear(space));
      }
      return unreadable;
    } catch (SdkException refused) {
      throw new IOException("cannot use the buckets: " + refused.getMessage(), refused);
    } finally {
      turn.writeLock().unlock();
    }
  }

  private Requests ownerRequests(Connection connection) {
    var calls = new CallRecorder(history, connection, OWNER, 0, errors);
    return new Requests(calls, connection, history, seed);
  }

  /** Ends the load before its time is over. */
  public void stop() {
    stopped = true;
  }

  private boolean goesOn() {
    return !stopped && !Thread.currentThread().isInterrupted();
  }

  /**
   * Runs the load for a duration and waits for the last calls.
   *
   * @param steadily whether each bucket also gets a writer of its own, so that a time without an
   *     acknowledged write is never one in which nobody tried
   * @return clients that failed, or whose last call did not end within the SDK's timeouts
   */
  public List<String> run(Duration duration, boolean steadily) throws InterruptedException {
    long end = System.nanoTime() + duration.toNanos();
    var failures = new ConcurrentLinkedQueue<String>();
    // Virtual threads are not preempted: behind clients that sign megabytes, a writer would seem
    // to wait for the store.
    var threads = Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().factory());
    for (int number = 0; number < clients; number++) {
      int process = number;
      threads.submit(guarded("client " + process, failures, () -> drive(process, end)));
    }
    int home = clients;
    for (var zone : cluster.zones().size() > 1 ? cluster.zones() : List.<String>of()) {
      int process = home++;
      var name = "client " + process + " in " + zone;
      threads.submit(guarded(name, failures, () -> driveInZone(process, zone, end)));
    }
    for (int endpoint = 0; endpoint < cluster.endpoints().size(); endpoint++) {
      int at = endpoint;
      threads.submit(guarded("reader " + endpoint, failures, () -> driveReader(at, end)));
    }
    for (var space : steadily ? spaces : List.<TestBucket>of()) {
      threads.submit(
          guarded("writer of " + space.bucket(), failures, () -> driveSteadily(space, end)));
    }
    threads.shutdown();
    if (!threads.awaitTermination(duration.plus(LAST_CALLS).toMillis(), TimeUnit.MILLISECONDS)) {
      failures.add("calls did not end within " + LAST_CALLS.toSeconds() + " s");
      threads.shutdownNow();
      threads.awaitTermination(10, TimeUnit.SECONDS);
    }
    return List.copyOf(failures);
  }

  private static Runnable guarded(String client, Collection<String> failures, Runnable work) {
    return () -> {
      try {
        work.run();
      } catch (RuntimeException failed) {
        failures.add(client + ": " + failed);
      }
    };
  }

  private void drive(int process, long end) {
    try (var connection = Connection.to(cluster, process)) {
      drive(process, connection, 0, spaces, end);
    }
  }

  /**
   * Runs a read-only client. Other clients block when writes wait for a quorum, and would not read
   * from a former leader. Each time it begins at its own endpoint.
   */
  private void driveReader(int endpoint, long end) {
    int process = firstReader() + endpoint;
    var random = new Random(seed * 1_000_003 + process);
    double meanNanos = 1e9 * cluster.endpoints().size() * OPERATIONS_PER_READ / rate;
    while (System.nanoTime() < end && goesOn()) {
      var until = Math.min(end, System.nanoTime() + RECONNECT_INTERVAL.toNanos());
      try (var connection = Connection.to(cluster, endpoint)) {
        var calls = new CallRecorder(history, connection, process, endpoint, errors);
        var client = new Client(spaces, new Requests(calls, connection, history, seed), random);
        pace(random, meanNanos, until, client::read);
      }
    }
  }

  private void driveSteadily(TestBucket space, long end) {
    int number = spaces.indexOf(space);
    try (var connection = Connection.to(cluster, number)) {
      var calls = new CallRecorder(history, connection, OWNER - 1 - READERS - number, 0, errors);
      var requests = new Requests(calls, connection, history, seed);
      for (int write = 0; System.nanoTime() < end && goesOn(); write++) {
        var key = space.key(TestBucket.STEADY, write);
        inTurn(() -> requests.put(space, key, STEADY_BYTES, Condition.NONE));
        LockSupport.parkNanos(STEADY_PAUSE.toNanos());
      }
    }
  }

  private int firstReader() {
    return clients + cluster.zones().size();
  }

  /** Runs a client that uses only the nodes and buckets of one zone. */
  private void driveInZone(int process, String zone, long end) {
    var endpoints = cluster.endpointsIn(zone);
    var own = buckets.of(zone);
    if (endpoints.isEmpty() || own.isEmpty()) {
      return;
    }
    try (var connection = Connection.among(cluster, endpoints)) {
      drive(process, connection, cluster.endpoints().indexOf(endpoints.getFirst()), own, end);
    }
  }

  private void drive(
      int process, Connection connection, int firstEndpoint, List<TestBucket> spaces, long end) {
    var random = new Random(seed * 1_000_003 + process);
    double meanNanos = 1e9 * clients / rate;
    var calls = new CallRecorder(history, connection, process, firstEndpoint, errors);
    var client = new Client(spaces, new Requests(calls, connection, history, seed), random);
    pace(random, meanNanos, end, client::step);
    moves.addAndGet(connection.endpoints().moves());
  }

  private void pace(Random random, double meanNanos, long end, Supplier<Operation> operations) {
    long next = System.nanoTime() + (long) (random.nextDouble() * meanNanos);
    while (next < end && goesOn()) {
      long wait = next - System.nanoTime();
      if (wait > 0) {
        LockSupport.parkNanos(wait);
      }
      var operation = inTurn(operations);
      if (!Client.wasAnswered(operation)) {
        LockSupport.parkNanos(ERROR_PAUSE.toNanos());
      }
      // Does not catch up after a pause, since the rate is an upper limit.
      next = Math.max(next, System.nanoTime() - (long) meanNanos);
      next += (long) (-Math.log(1 - random.nextDouble()) * meanNanos);
    }
  }

  private Operation inTurn(Supplier<Operation> operations) {
    turn.readLock().lock();
    try {
      return operations.get();
    } finally {
      turn.readLock().unlock();
    }
  }

  /** Reads and lists every key through every endpoint, with retries. */
  public void readAll() throws InterruptedException {
    var threads = Executors.newVirtualThreadPerTaskExecutor();
    int readers = Math.max(1, READERS / cluster.endpoints().size());
    for (int endpoint = 0; endpoint < cluster.endpoints().size(); endpoint++) {
      for (int reader = 0; reader < readers; reader++) {
        int at = endpoint;
        int share = reader;
        threads.submit(() -> readShare(at, share, readers));
      }
    }
    threads.shutdown();
    threads.awaitTermination(1, TimeUnit.HOURS);
  }

  /**
   * Reads every key once, beside the load. The checks of the history judge the answers.
   *
   * @param lostZones whose directory buckets are left out
   * @return for each reader that gave up, its last read
   */
  public List<String> readThrough(List<URI> endpoints, Set<String> lostZones)
      throws InterruptedException {
    var reads = new ConcurrentLinkedQueue<Function<Requests, Operation>>();
    for (var space : spaces) {
      if (lostZones.stream().noneMatch(space::belongsTo)) {
        space.keys().forEach(key -> reads.add(requests -> requests.get(space, key)));
      }
    }
    var failures = new ConcurrentLinkedQueue<String>();
    var threads = new ArrayList<Thread>();
    for (int reader = 0; reader < READERS; reader++) {
      var endpoint = endpoints.get(reader % endpoints.size());
      int process = OWNER - 1 - reader;
      threads.add(
          Thread.startVirtualThread(
              guarded(
                  "reader " + reader,
                  failures,
                  () -> drain(reads, endpoint, process).ifPresent(failures::add))));
    }
    for (var thread : threads) {
      thread.join();
    }
    return List.copyOf(failures);
  }

  private Optional<String> drain(
      Queue<Function<Requests, Operation>> reads, URI endpoint, int process) {
    try (var connection = Connection.only(cluster, endpoint)) {
      var calls =
          new CallRecorder(
              history, connection, process, cluster.endpoints().indexOf(endpoint), errors);
      var requests = new Requests(calls, connection, history, seed);
      for (var read = reads.poll(); read != null; read = reads.poll()) {
        long deadline = System.nanoTime() + FINAL_READ_MAX.toNanos();
        for (var got = read.apply(requests); !Client.wasAnswered(got); got = read.apply(requests)) {
          if (System.nanoTime() > deadline) {
            return Optional.of(got.toString());
          }
          LockSupport.parkNanos(ERROR_PAUSE.toNanos());
        }
      }
      return Optional.empty();
    }
  }

  private void readShare(int endpoint, int share, int readers) {
    try (var connection = Connection.only(cluster, cluster.endpoints().get(endpoint))) {
      int process = firstReader() + cluster.endpoints().size() + endpoint * readers + share;
      var calls = new CallRecorder(history, connection, process, endpoint, finalErrors);
      var requests = new Requests(calls, connection, history, seed);
      var reads = new ArrayList<Reading>();
      for (var space : spaces) {
        for (var key : space.keys()) {
          reads.add(() -> Client.wasAnswered(requests.get(space, key)));
        }
        for (var group : space.groups()) {
          var prefix = new coffer.rig.history.Subject(space.bucket(), group);
          reads.add(() -> Client.wasAnswered(requests.list(prefix, 3)));
        }
      }
      long deadline = System.nanoTime() + FINAL_READ_MAX.toNanos();
      for (int i = share; i < reads.size(); i += readers) {
        while (!reads.get(i).wasAnswered() && System.nanoTime() < deadline) {
          LockSupport.parkNanos(ERROR_PAUSE.toNanos());
        }
        if (System.nanoTime() > deadline) {
          // The endpoint does not answer; missing reads are reported by a check.
          return;
        }
        deadline = System.nanoTime() + FINAL_READ_MAX.toNanos();
      }
    }
  }

  private interface Reading {
    boolean wasAnswered();
  }
}
