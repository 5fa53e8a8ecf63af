package coffer.node.bucket;

import coffer.kms.envelope.SealedKey;
import coffer.node.bucket.BucketState.KeyUse;
import coffer.node.index.ObjectIndex;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.session.Session;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.jspecify.annotations.Nullable;

/**
 * The actor that caches one bucket's configuration and live bucket keys, and issues its sessions.
 * It reads and changes the bucket's row in the index, one operation at a time, so that its clients
 * see every change that it made; up to {@link #WAITING_MAX} messages wait meanwhile. Those about
 * sessions never wait.
 */
public final class BucketActor {
  public static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "bucket");

  /** Idle time after which the actor is stopped. */
  public static final Duration IDLE_MAX = Duration.ofMinutes(2);

  /** Limit of actors on a node, since any name that a client asks for gets one. */
  public static final int ACTIVE_MAX = (int) (Runtime.getRuntime().maxMemory() / (32 << 10));

  /** Longer documents may not fit into a message of 256 KiB to another node. */
  public static final long SENT_LENGTH_MAX = 200_000;

  /** Limit of waiting messages; further ones are refused with SlowDown. */
  static final int WAITING_MAX = 1000;

  /** A message to a bucket's actor. */
  public sealed interface Command {}

  /** Finds the bucket; answered by {@link Known}, or by {@link Shown} on the actor's own node. */
  public record Find(ActorRef<Reply> replyTo) implements Command, CborSerializable {}

  /**
   * Creates the bucket; answered by {@link Known} with the result of {@link
   * ObjectIndex#createBucket}.
   */
  public record Create(Bucket bucket, ActorRef<Reply> replyTo)
      implements Command, CborSerializable {}

  /**
   * Replaces the configuration; answered by {@link Known} with the stored bucket, or nothing after
   * a conflicting change.
   */
  public record Replace(Bucket changed, ActorRef<Reply> replyTo)
      implements Command, CborSerializable {}

  /** Deletes the bucket; answered by {@link Known} with nothing. */
  public record Delete(Bucket bucket, ActorRef<Reply> replyTo)
      implements Command, CborSerializable {}

  /** Invalidates the cached configuration after a change that bypassed this actor. */
  public record Forget() implements Command, CborSerializable {}

  /** Asks for a live bucket key; answered by {@link Held}. */
  public record CurrentKey(
      String bucketId,
      String keyArn,
      String requester,
      Map<String, String> context,
      ActorRef<Reply> replyTo)
      implements Command, CborSerializable {}

  /** Offers a new bucket key; answered by {@link Held}, possibly with an earlier one. */
  public record OfferKey(String bucketId, String requester, SealedKey key, ActorRef<Reply> replyTo)
      implements Command, CborSerializable {}

  /** A message about the sessions of a directory bucket. */
  public sealed interface OfSessions extends Command {}

  /** Issues a session whose creator is authorized; answered by {@link Issued}. */
  public record Issue(Session session, ActorRef<Reply> replyTo)
      implements OfSessions, CborSerializable {}

  /**
   * Asks for a page of the live sessions; answered by {@link Listed}.
   *
   * @param after 0, or the {@code next} of the page before
   */
  public record ListSessions(long after, ActorRef<Reply> replyTo)
      implements OfSessions, CborSerializable {}

  /** Keeps an actor that has sessions from being stopped as idle. */
  public record Stay() implements OfSessions, CborSerializable {}

  /** The time to remove expired sessions. */
  private record Sweep() implements OfSessions {}

  /** The end of a read or change of the index. */
  private record Ended(Work work, Reply reply, Optional<Bucket> now, Instant began)
      implements Command {}

  /**
   * An operation on the index, started after the local lease was revoked.
   *
   * @param changes whether it changes a configuration that may be leased
   */
  private record Work(
      Supplier<CompletionStage<Optional<Bucket>>> asking,
      boolean changes,
      ActorRef<Reply> replyTo) {}

  /** An answer of the actor. */
  public sealed interface Reply extends CborSerializable {}

  /**
   * @param leaseMillis how long the asking node may use it, from the time of its request
   */
  public record Known(Optional<Bucket> bucket, long leaseMillis) implements Reply {
    static Known unlent(Optional<Bucket> bucket) {
      return new Known(bucket, 0);
    }
  }

  /**
   * The configuration with a revocable lease, for requests on the actor's own node.
   *
   * @param lifeMillis the longest time of use, from the time of the request
   */
  public record Shown(Bucket bucket, LocalLease loan, long lifeMillis) implements Reply {}

  /**
   * @param lifeMillis how long the key may still be used
   */
  public record Held(Optional<SealedKey> key, long lifeMillis) implements Reply {}

  /** The session is in the record with this id. */
  public record Issued(String recordId) implements Reply {}

  /**
   * Live sessions, oldest first.
   *
   * @param omits whether the record has had no room for others
   * @param next the position of the next page; 0 after the last
   */
  public record Listed(String recordId, List<Session> sessions, boolean omits, long next)
      implements Reply {}

  /**
   * A refusal or failure of the index.
   *
   * @param error see {@link Failure#wireName}
   */
  public record Refused(String error, String message) implements Reply {
    static Refused of(StoreException failed) {
      return new Refused(failed.failure().wireName(), String.valueOf(failed.getMessage()));
    }

    public StoreException exception() {
      return new StoreException(Failure.ofWireName(error), message);
    }
  }

  private final String name;
  private final ObjectIndex index;
  private final Clock clock;
  private final LongSupplier nanoTime;
  private final ActorContext<Command> context;
  private final StashBuffer<Command> waiting;
  private final SessionHost host;
  private final SessionRecord sessions;
  private final HeldKeys keys = new HeldKeys();
  private LocalLease lease = new LocalLease();
  private boolean sweeping;

  private BucketActor(
      String name,
      ObjectIndex index,
      Clock clock,
      LongSupplier nanoTime,
      ActorContext<Command> context,
      StashBuffer<Command> waiting,
      SessionHost host) {
    this.name = name;
    this.index = index;
    this.clock = clock;
    this.nanoTime = nanoTime;
    this.context = context;
    this.waiting = waiting;
    this.host = host;
    this.sessions = new SessionRecord(host.room());
  }

  /**
   * @param name the bucket's
   * @param nanoTime a monotonic clock
   * @param several whether an earlier actor may have leased the configuration to other nodes
   */
  public static Behavior<Command> create(
      String name,
      ObjectIndex index,
      Clock clock,
      LongSupplier nanoTime,
      boolean several,
      SessionHost host) {
    return Behaviors.setup(
        context ->
            Behaviors.withStash(
                WAITING_MAX,
                waiting ->
                    new BucketActor(name, index, clock, nanoTime, context, waiting, host)
                        .ready(BucketState.unknown(nanoTime.getAsLong(), several))));
  }

  private Behavior<Command> ready(BucketState state) {
    return Behaviors.receive(
        (itself, command) ->
            switch (command) {
              case Find(var replyTo) -> find(state, replyTo);
              case Create(var bucket, var replyTo) ->
                  work(
                      state,
                      new Work(() -> index.createBucket(bucket), false, replyTo),
                      there -> there.or(() -> kept(bucket)));
              case Replace(var changed, var replyTo) ->
                  work(
                      state,
                      new Work(() -> index.replaceBucket(changed), true, replyTo),
                      stored -> stored);
              case Delete(var bucket, var replyTo) ->
                  work(
                      state,
                      new Work(
                          () -> index.deleteBucket(bucket).thenApply(nothing -> Optional.empty()),
                          true,
                          replyTo),
                      gone -> gone);
              case Forget() -> {
                revokeLease();
                yield ready(state.with(Optional.empty(), clock.instant()));
              }
              case CurrentKey asked -> currentKey(asked);
              case OfferKey offer -> offerKey(offer);
              case OfSessions asked -> ofSessions(asked);
              case Ended ended -> Behaviors.unhandled();
            },
        this::signalled);
  }

  /** While the index is working, the requests that depend on it wait. */
  private Behavior<Command> busy(BucketState state) {
    return Behaviors.receive(
        (itself, command) ->
            switch (command) {
              case Ended ended -> {
                answer(state, ended);
                yield waiting.unstashAll(ready(state.with(ended.now, ended.began)));
              }
              case Find(var replyTo) -> await(command, replyTo);
              case Create(var bucket, var replyTo) -> await(command, replyTo);
              case Replace(var changed, var replyTo) -> await(command, replyTo);
              case Delete(var bucket, var replyTo) -> await(command, replyTo);
              case CurrentKey asked -> await(command, asked.replyTo);
              case OfferKey offer -> await(command, offer.replyTo);
              case Forget() -> await(command, null);
              case OfSessions asked -> ofSessions(asked);
            },
        this::signalled);
  }

  /**
   * Ends the lease when the actor stops, since another one may start on another node. All other
   * signals must be reported as unhandled: sharding stops an actor by a signal whose default
   * handling would otherwise be skipped.
   */
  private Behavior<Command> signalled(ActorContext<Command> itself, Signal signal) {
    if (signal instanceof PostStop) {
      revokeLease();
      sessions.expire(Long.MAX_VALUE);
      return Behaviors.same();
    }
    return Behaviors.unhandled();
  }

  private Behavior<Command> ofSessions(OfSessions command) {
    long now = clock.millis();
    switch (command) {
      case Issue(var session, var replyTo) -> {
        sessions.add(session, now);
        replyTo.tell(new Issued(sessions.id()));
      }
      case ListSessions(var after, var replyTo) -> replyTo.tell(sessions.page(after, now));
      case Sweep() -> {
        sweeping = false;
        sessions.expire(now);
      }
      case Stay() -> {}
    }
    if (!sweeping && !sessions.isIdle(now)) {
      sweeping = true;
      context.scheduleOnce(host.sweep(), context.getSelf(), new Sweep());
      host.mail().accept(name, new Stay());
    }
    return Behaviors.same();
  }

  private void revokeLease() {
    lease.end();
    lease = new LocalLease();
  }

  private Behavior<Command> await(Command command, @Nullable ActorRef<Reply> replyTo) {
    if (!waiting.isFull()) {
      waiting.stash(command);
    } else if (replyTo != null) {
      replyTo.tell(Refused.of(new StoreException(Failure.BUSY)));
    }
    return Behaviors.same();
  }

  private static Optional<Bucket> kept(Bucket created) {
    return Optional.of(created);
  }

  private Behavior<Command> find(BucketState state, ActorRef<Reply> replyTo) {
    var fresh = state.fresh(clock.instant());
    if (fresh.isEmpty()) {
      return work(state, new Work(() -> index.findBucket(name), false, replyTo), found -> found);
    }
    if (replyTo.path().address().hasLocalScope()) {
      replyTo.tell(new Shown(fresh.get(), lease, state.lifeMillis(clock.instant())));
      return Behaviors.same();
    }
    reply(replyTo, new Known(fresh, BucketState.LEASE.toMillis()));
    return ready(state.lent(nanoTime.getAsLong()));
  }

  /** Delays the answer to a change until the leases of other nodes have expired. */
  private void answer(BucketState state, Ended ended) {
    var wait = state.lentFor(nanoTime.getAsLong());
    if (ended.work.changes && wait.isPositive()) {
      context.scheduleOnce(wait, ended.work.replyTo, ended.reply);
    } else if (ended.work.changes) {
      ended.work.replyTo.tell(ended.reply);
    } else {
      reply(ended.work.replyTo, ended.reply);
    }
  }

  /** Another node turns to the index for a bucket that is too long for a message. */
  private static void reply(ActorRef<Reply> to, Reply reply) {
    boolean tooLong =
        reply instanceof Known(var bucket, _)
            && !to.path().address().hasLocalScope()
            && bucket.filter(found -> found.documentLength() > SENT_LENGTH_MAX).isPresent();
    to.tell(tooLong ? Refused.of(new StoreException(Failure.UNAVAILABLE)) : reply);
  }

  /** The cached configuration after an answer of the index. */
  private interface After {
    Optional<Bucket> of(Optional<Bucket> answer);
  }

  private Behavior<Command> work(BucketState state, Work work, After after) {
    revokeLease();
    var began = clock.instant();
    context.pipeToSelf(
        work.asking.get(),
        (answer, failure) ->
            failure == null
                ? new Ended(work, Known.unlent(answer), after.of(answer), began)
                : new Ended(work, refused(failure), Optional.empty(), began));
    return busy(state);
  }

  private Reply refused(Throwable failure) {
    var cause = StageFailure.cause(failure);
    if (cause instanceof StoreException refusal) {
      return Refused.of(refusal);
    }
    context.getLog().error("bucket {}: index operation failed", name, cause);
    return Refused.of(new StoreException(Failure.INTERNAL));
  }

  private Behavior<Command> currentKey(CurrentKey asked) {
    var use = new KeyUse(asked.bucketId, asked.keyArn, asked.requester, asked.context);
    asked.replyTo.tell(held(use));
    return Behaviors.same();
  }

  private Behavior<Command> offerKey(OfferKey offer) {
    var key = offer.key;
    var use = new KeyUse(offer.bucketId, key.keyArn(), offer.requester, key.context());
    keys.offer(use, key, clock.instant());
    offer.replyTo.tell(held(use));
    return Behaviors.same();
  }

  private Held held(KeyUse use) {
    var now = clock.instant();
    return keys.key(use, now)
        .map(
            held ->
                new Held(Optional.of(held.key()), Duration.between(now, held.until()).toMillis()))
        .orElse(new Held(Optional.empty(), 0));
  }
}
