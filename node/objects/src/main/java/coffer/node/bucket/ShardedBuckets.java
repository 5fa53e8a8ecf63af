package coffer.node.bucket;

import coffer.node.bucket.BucketActor.Command;
import coffer.node.bucket.BucketActor.Held;
import coffer.node.bucket.BucketActor.Issued;
import coffer.node.bucket.BucketActor.Known;
import coffer.node.bucket.BucketActor.Listed;
import coffer.node.bucket.BucketActor.Refused;
import coffer.node.bucket.BucketActor.Reply;
import coffer.node.bucket.BucketActor.Shown;
import coffer.node.index.ObjectIndex;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import coffer.store.bucket.Buckets;
import coffer.store.bucket.QuotaUse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.japi.function.Function;

/**
 * The bucket directory, backed by the buckets' actors. An actor that does not answer in time,
 * because its node died or a shard is moving, is bypassed: the same conditional write goes directly
 * to the index.
 */
public final class ShardedBuckets implements Buckets {
  private static final Duration READ_TIMEOUT = Duration.ofMillis(500);
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(2);

  private final BucketActors actors;
  private final ObjectIndex index;
  private final String zone;
  private final BooleanSupplier severalZones;
  private final UnresponsiveActors silent = new UnresponsiveActors(System::nanoTime);
  private final BucketLeases leases = new BucketLeases(System::nanoTime);

  /** The transport of messages to the buckets' actors. */
  public interface BucketActors {
    CompletionStage<Reply> ask(
        String bucket, Function<ActorRef<Reply>, Command> message, Duration timeout);

    void tell(String bucket, Command message);

    /** Whether a bucket fits into a message to its actor. */
    default boolean carries(Bucket bucket) {
      return true;
    }

    /** Whether there is evidence, from after the call, that no bucket has a second actor. */
    CompletionStage<Boolean> exclusive();
  }

  /**
   * @param zone this node's, whose actors are reachable
   * @param severalZones whether other zones have actors of their own for general purpose buckets
   */
  public ShardedBuckets(
      BucketActors actors, ObjectIndex index, String zone, BooleanSupplier severalZones) {
    this.actors = actors;
    this.index = index;
    this.zone = zone;
    this.severalZones = severalZones;
  }

  /**
   * Whether the bucket belongs to another zone, whose actors are unreachable, so that the index
   * must answer.
   */
  private boolean elsewhere(String bucket) {
    return BucketNames.zone(bucket).filter(of -> !of.equals(zone)).isPresent();
  }

  /** Whether unreachable actors may cache the bucket's configuration. */
  private boolean heldElsewhere(String bucket) {
    return severalZones.getAsBoolean()
        && BucketNames.zone(bucket).filter(of -> of.equals(zone)).isEmpty();
  }

  @Override
  public CompletionStage<Optional<Bucket>> find(String name) {
    if (elsewhere(name)) {
      return index.findBucket(name);
    }
    var lent = leases.get(name);
    if (lent.isPresent()) {
      return CompletableFuture.completedStage(lent);
    }
    if (silent.passBy(name)) {
      return index.findBucket(name);
    }
    long askedAt = leases.now();
    var asked =
        actors
            .ask(name, BucketActor.Find::new, READ_TIMEOUT)
            .thenApply(reply -> keepingLease(reply, askedAt));
    if (silent.isSilent(name)) {
      // No request waits to learn whether the actor is back.
      unlessSilent(name, asked, () -> CompletableFuture.completedStage(Optional.empty()));
      return index.findBucket(name);
    }
    return unlessSilent(name, asked, () -> index.findBucket(name));
  }

  private Reply keepingLease(Reply reply, long askedAt) {
    switch (reply) {
      case Known(var bucket, var leaseMillis) ->
          bucket.ifPresent(found -> leases.put(found, askedAt, leaseMillis));
      case Shown(var bucket, var lease, var lifeMillis) ->
          leases.put(bucket, askedAt, lifeMillis, lease);
      case Refused refused -> {}
      case Held _, Issued _, Listed _ -> {}
    }
    return reply;
  }

  @Override
  public CompletionStage<Optional<Bucket>> create(Bucket bucket) {
    return index.requireEnoughNodes(bucket).thenCompose(_ -> createAllowed(bucket));
  }

  private CompletionStage<Optional<Bucket>> createAllowed(Bucket bucket) {
    leases.drop(bucket.name());
    if (elsewhere(bucket.name())) {
      return index.createBucket(bucket);
    }
    return unlessSilent(
            bucket.name(),
            actors.ask(bucket.name(), self -> new BucketActor.Create(bucket, self), WRITE_TIMEOUT),
            () -> index.createBucket(bucket))
        // The index returns a new bucket to which it has given a group. An unresponsive actor may
        // also have created the bucket before it was bypassed.
        .thenApply(there -> there.filter(other -> !other.id().equals(bucket.id())));
  }

  @Override
  public CompletionStage<Optional<Bucket>> replace(Bucket changed) {
    leases.drop(changed.name());
    if (heldElsewhere(changed.name()) || !actors.carries(changed)) {
      return settled(changed.name(), index.replaceBucket(changed));
    }
    return unlessSilent(
        changed.name(),
        change(changed.name(), self -> new BucketActor.Replace(changed, self)),
        () -> settled(changed.name(), index.replaceBucket(changed)));
  }

  @Override
  public CompletionStage<Void> delete(Bucket bucket) {
    leases.drop(bucket.name());
    if (heldElsewhere(bucket.name())) {
      return settled(bucket.name(), index.deleteBucket(bucket));
    }
    return unlessSilent(
            bucket.name(),
            change(bucket.name(), self -> new BucketActor.Delete(bucket.outline(), self)),
            () ->
                settled(
                    bucket.name(),
                    index.deleteBucket(bucket).thenApply(nothing -> Optional.empty())))
        .thenAccept(nothing -> {});
  }

  /** Drops what this node and its zone have cached of a bucket that was changed in the index. */
  public void forget(String name) {
    leases.drop(name);
    if (!elsewhere(name)) {
      actors.tell(name, new BucketActor.Forget());
    }
  }

  @Override
  public CompletionStage<List<Bucket>> list(
      BucketKind kind, String account, String after, int limit) {
    return index.listBuckets(kind, account, after, limit);
  }

  @Override
  public CompletionStage<List<Bucket>> listCompletely(
      BucketKind kind, String account, String after, int limit) {
    return index.listBucketsCompletely(kind, account, after, limit);
  }

  @Override
  public CompletionStage<Optional<QuotaUse>> use(Bucket bucket) {
    return index.quotas().use(bucket);
  }

  /**
   * Has the actor make a change. It waits only for its own leases, so the answer waits longer while
   * a node that is cut off or in another cluster may have a second actor.
   */
  private CompletionStage<Reply> change(String name, Function<ActorRef<Reply>, Command> message) {
    return actors
        .ask(name, message, WRITE_TIMEOUT)
        .thenCompose(
            reply -> {
              var now = CompletableFuture.completedStage(reply);
              if (!(reply instanceof Known)) {
                return now;
              }
              var later = afterCaches(reply);
              return actors.exclusive().thenCompose(exclusive -> exclusive ? now : later);
            });
  }

  /** Completes once no actor can still serve the previous configuration. */
  private <T> CompletionStage<T> settled(String name, CompletionStage<T> change) {
    return change.thenCompose(
        done -> {
          actors.tell(name, new BucketActor.Forget());
          return afterCaches(done);
        });
  }

  /** Completes when all that was cached before the call has expired. */
  private static <T> CompletionStage<T> afterCaches(T result) {
    var later =
        CompletableFuture.delayedExecutor(
            BucketState.CONFIGURATION_LIFE.plus(BucketState.LEASE).toMillis(),
            TimeUnit.MILLISECONDS);
    return CompletableFuture.supplyAsync(() -> result, later);
  }

  private CompletionStage<Optional<Bucket>> unlessSilent(
      String bucket,
      CompletionStage<Reply> asked,
      Supplier<CompletionStage<Optional<Bucket>>> directly) {
    return asked
        .<CompletionStage<Optional<Bucket>>>handle(
            (reply, failure) -> {
              // The cluster is away, or the actor is on a node that is stopping, without an index.
              boolean stopping =
                  reply instanceof Refused refused
                      && refused.exception().failure() == Failure.UNAVAILABLE;
              if (failure == null && !stopping) {
                silent.answered(bucket);
                return CompletableFuture.completedFuture(known(reply));
              }
              if (failure == null || isSilence(failure)) {
                silent.silent(bucket);
                return directly.get();
              }
              return CompletableFuture.failedFuture(failure);
            })
        .thenCompose(answer -> answer);
  }

  static boolean isSilence(Throwable failure) {
    return StageFailure.cause(failure) instanceof TimeoutException;
  }

  private static Optional<Bucket> known(Reply reply) {
    return switch (reply) {
      case Known(var bucket, var leaseMillis) -> bucket;
      case Shown(var bucket, var loan, var lifeMillis) -> Optional.of(bucket);
      case Refused refused -> throw refused.exception();
      case Held _, Issued _, Listed _ -> throw new StoreException(Failure.INTERNAL);
    };
  }
}
