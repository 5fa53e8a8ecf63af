package coffer.simulation.client;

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
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;

/** Creates and deletes buckets. Each has the number of its creation as its id. */
final class BucketClient {
  /** The name for which requests race. It begins in the region's group if that takes buckets. */
  private static final String CONTESTED = "contested";

  /** Above the ids of the buckets that last. */
  private static final int FIRST_NUMBER = 1_000;

  private final SimulatedCluster cluster;
  private final Requests requests;
  private final RandomGenerator random;
  private final Register history = new Register();
  private int numbers = FIRST_NUMBER;

  BucketClient(SimulatedCluster cluster, Requests requests, RandomGenerator random) {
    this.cluster = cluster;
    this.requests = requests;
    this.random = random;
  }

  /** Begins a random request about the contested name. */
  void sendAny(SimulatedNode through) {
    switch (random.nextInt(4)) {
      case 0, 1 -> create(through);
      case 2 -> read(through, "list buckets", node -> listed(node, CONTESTED));
      default ->
          read(through, "find " + CONTESTED, node -> find(node, CONTESTED))
              .thenAccept(found -> found.ifPresent(bucket -> delete(cluster.any(), bucket)));
    }
  }

  private void create(SimulatedNode through) {
    int number = ++numbers;
    long begun = Scheduler.current().nanos();
    requests
        .send(through, "create bucket " + number, node -> create(node, bucket(CONTESTED, number)))
        .whenComplete(
            (present, failure) -> {
              long ended = failure == null ? Scheduler.current().nanos() : Register.NEVER;
              history.add(
                  failure == null && present != Register.ABSENT
                      ? Register.Operation.read(present, begun, ended)
                      : new Register.Operation(
                          Register.Kind.WRITE, number, Register.ABSENT, begun, ended));
            });
  }

  private void delete(SimulatedNode through, Bucket bucket) {
    int number = number(Optional.of(bucket));
    long begun = Scheduler.current().nanos();
    requests
        .send(through, "delete bucket " + number, node -> delete(node, bucket))
        .whenComplete(
            (_, failure) -> {
              boolean refused = Requests.isRefusal(failure, Failure.NO_SUCH_BUCKET);
              var kind = refused ? Register.Kind.REFUSAL : Register.Kind.WRITE;
              long ended =
                  failure == null || refused ? Scheduler.current().nanos() : Register.NEVER;
              history.add(new Register.Operation(kind, Register.ABSENT, number, begun, ended));
            });
  }

  private CompletableFuture<Optional<Bucket>> read(
      SimulatedNode through, String what, ClientPort.Request<Optional<Bucket>> request) {
    long begun = Scheduler.current().nanos();
    // The trace has the hash of each answer, and that of a bucket differs between JVMs.
    var found = new AtomicReference<Optional<Bucket>>();
    return requests
        .send(
            through,
            what,
            node -> {
              found.set(request.serve(node));
              return number(found.get());
            })
        .thenApply(
            number -> {
              history.add(Register.Operation.read(number, begun, Scheduler.current().nanos()));
              return found.get();
            });
  }

  /** Call this while no request is in progress. */
  void requireLinearizable() {
    Violation.unlessEmpty(
        "the history of a bucket's name is linearizable",
        history.counterexample().stream().map(Register.Operation::toString).toList());
  }

  /** Takes a bucket of its own through its life, and repeats each request until it succeeds. */
  void createAndDelete(Duration limit) {
    int number = ++numbers;
    var name = "passing" + number;
    var goal = "a bucket can be created, used and deleted";
    ask(goal, limit, node -> create(node, bucket(name, number)));
    var bucket =
        ask(goal, limit, node -> find(node, name))
            .orElseThrow(() -> new Violation("a created bucket exists", List.of(name)));
    var key = new Key(bucket, "key");
    var content = Content.random(number, random);
    ask(goal, limit, node -> key.put(node, content));
    require(
        "a bucket with an object is not deleted",
        name,
        ask(goal, limit, refused(node -> delete(node, bucket), Failure.BUCKET_NOT_EMPTY)));
    require("an object outlasts a refused deletion", name, ask(goal, limit, key::read) == number);
    // A write that has failed may still arrive, so the bucket is emptied in each attempt.
    ask(
        goal,
        limit,
        refused(
            node -> {
              key.delete(node);
              return delete(node, bucket);
            },
            Failure.NO_SUCH_BUCKET));
    require(
        "a deleted bucket is gone",
        name,
        ask(goal, limit, node -> find(node, name).or(() -> listed(node, name)).isEmpty()));
    require(
        "a deleted bucket takes no object",
        name,
        ask(goal, limit, refused(node -> key.put(node, content), Failure.NO_SUCH_BUCKET)));
  }

  private <T> T ask(String goal, Duration limit, ClientPort.Request<T> request) {
    return Time.retry(goal, limit, () -> cluster.any().ask(request));
  }

  /** Answers whether the request has failed with this error. */
  private static ClientPort.Request<Boolean> refused(ClientPort.Request<?> request, Failure error) {
    return node -> {
      try {
        request.serve(node);
        return false;
      } catch (CompletionException failed) {
        if (Requests.isRefusal(failed, error)) {
          return true;
        }
        throw failed;
      }
    };
  }

  private static void require(String promise, String name, boolean kept) {
    Violation.unlessEmpty(promise, kept ? List.of() : List.of(name));
  }

  private static Bucket bucket(String name, int number) {
    return Key.newBucket(name, number, BucketKind.GENERAL_PURPOSE, Optional.empty());
  }

  private static int number(Optional<Bucket> bucket) {
    return bucket.map(found -> Integer.parseInt(found.id(), 16)).orElse(Register.ABSENT);
  }

  /** Returns the number of the bucket that has the name already, if any. */
  private static int create(SimulatedProcess node, Bucket bucket) {
    return number(Key.await(Key.stores(node).buckets().create(bucket)));
  }

  private static boolean delete(SimulatedProcess node, Bucket bucket) {
    Key.await(Key.stores(node).buckets().delete(bucket));
    return true;
  }

  private static Optional<Bucket> find(SimulatedProcess node, String name) {
    return Key.await(Key.stores(node).buckets().find(name));
  }

  private static Optional<Bucket> listed(SimulatedProcess node, String name) {
    var named =
        Key.generalPurposeBuckets(node).stream().filter(one -> one.name().equals(name)).toList();
    if (named.size() > 1) {
      Scheduler.current().fail(new Violation("a name is listed once", List.of(named.toString())));
    }
    return named.stream().findFirst();
  }
}
