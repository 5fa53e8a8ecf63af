package coffer.node.index.group;

import coffer.cache.AccountShare;
import coffer.kms.key.KeyStates;
import coffer.kms.ring.KeyRing;
import coffer.node.index.call.CallId;
import coffer.node.index.call.GroupReplica;
import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexReply;
import coffer.node.index.call.NotLeadingException;
import coffer.node.index.database.IndexRows;
import coffer.node.index.database.PartialRead;
import coffer.node.index.decision.BucketLimits;
import coffer.node.index.decision.CallDecisions;
import coffer.node.index.decision.CommitKeys;
import coffer.node.index.decision.Decision;
import coffer.node.index.decision.ExtentReads;
import coffer.node.index.decision.RestoreDecision;
import coffer.node.index.group.BatchDecision.Request;
import coffer.node.index.group.IndexGroupActor.Arrived;
import coffer.node.index.group.IndexGroupActor.Command;
import coffer.node.index.log.ReplicatedLog;
import coffer.node.index.log.VoterTerm;
import coffer.node.index.outbox.EventDecisions;
import coffer.node.index.quota.GroupQuotas;
import coffer.node.index.row.IndexView;
import coffer.node.peer.placement.PlacedBlob;
import coffer.node.runtime.dispatch.SerialExecutor;
import coffer.stage.StageFailure;
import coffer.stage.Timeouts;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.pattern.Patterns;

/**
 * This node's replica of one Raft group of the index. Writes go through its actor, reads directly
 * to its rows. Both are bounded: beyond {@value #WAITING_MAX} of either, requests are refused with
 * SlowDown.
 */
public final class IndexGroup implements GroupReplica {
  static final int WAITING_MAX = 2048;
  private static final String DISPATCHER = "coffer.index-dispatcher";
  private static final long KEY_REFRESH_MS = 2000;
  private static final AtomicLong NUMBERS = new AtomicLong();

  private final IndexRows rows;
  private final GroupQuotas quotas;
  private final ReplicatedLog log;
  private final InstantSource clock;
  private final Supplier<Optional<Instant>> trusted;
  private final boolean alone;
  private volatile EventDecisions events = new EventDecisions();
  private volatile EventDecisions eventsAfterRefresh = events;
  private final WriteQueue arrivals = new WriteQueue();
  private final ActorRef<Command> actor;
  private final BooleanSupplier room;
  private volatile Optional<String> writeRefusal = Optional.empty();
  private final Executor reader;

  /** Reads one long row at a time, so that their buckets cannot take all threads or cores. */
  private final Executor longRowReader = new SerialExecutor();

  private final LongRowWrites longRowWrites;
  private final AtomicInteger writing = new AtomicInteger();
  private final ReadLimiter reads = new ReadLimiter(WAITING_MAX);
  private final AppliedWaits waits;
  private final CommitKeys keys;
  private volatile Optional<Supplier<CompletionStage<Void>>> keyRefresh = Optional.empty();
  private volatile Optional<KeyLease> keyLease = Optional.empty();
  private volatile Predicate<PlacedBlob> redundant = _ -> true;
  private volatile BucketLimits bucketLimits = BucketLimits.DEFAULT;
  private volatile boolean closed;

  /**
   * @param trusted the time by which retention ends; empty while the clock is not trusted
   * @param alone whether this is the only replica
   * @param room whether the disk has room for changes
   */
  public IndexGroup(
      ActorSystem<?> system,
      String name,
      IndexRows rows,
      ReplicatedLog log,
      InstantSource clock,
      Supplier<Optional<Instant>> trusted,
      BooleanSupplier room,
      boolean alone,
      KeyStates keys) {
    this.keys = new CommitKeys(keys);
    this.rows = rows;
    this.quotas = new GroupQuotas(rows.counters());
    this.log = log;
    this.clock = clock;
    this.trusted = trusted;
    this.room = room;
    this.alone = alone;
    var blocking = DispatcherSelector.fromConfig(DISPATCHER);
    reader = system.dispatchers().lookup(blocking);
    longRowWrites = new LongRowWrites(rows, reader);
    var answers = system.executionContext();
    waits = new AppliedWaits(() -> rows.applied().index(), Timeouts.SHORT::unless, answers);
    if (!alone) {
      rows.onApply(_ -> waits.advanced());
    }
    actor =
        system.systemActorOf(
            IndexGroupActor.create(
                new IndexGroupActor.Parts(rows, quotas, log, arrivals, clock, alone, answers)),
            "index-" + name + "-" + NUMBERS.incrementAndGet(),
            Props.empty().withDispatcherFromConfig(DISPATCHER));
  }

  /**
   * For a group whose leader may have an older key ring than a gateway: it refuses a write for the
   * state of its key only after it has tried to bring the key ring up to date.
   */
  public void refreshKeysWith(Supplier<CompletionStage<Void>> refresh) {
    keyRefresh = Optional.of(refresh);
  }

  /**
   * For a group that must not go on without the region: it takes writes only while its key ring is
   * known to be recent. A write to the key ring, which such a group gets only as a barrier, always
   * brings the key ring up to date first.
   */
  public void requireRecentKeys(Supplier<CompletionStage<Void>> catchUp) {
    keyLease = Optional.of(new KeyLease(catchUp, () -> log.leadership().term(), System::nanoTime));
  }

  /** For the group of objects, together with {@link #refreshKeysWith}. */
  public void takeTargetsFrom(KeyRing copy) {
    var decisions = EventDecisions.ofObjects(copy);
    eventsAfterRefresh = decisions.withCurrentTargets();
    events = decisions;
  }

  /** Sets the check that new blobs must pass when this replica decides on their commit. */
  public void requireOfNewBlobs(Predicate<PlacedBlob> redundant) {
    this.redundant = redundant;
  }

  /** Sets how many buckets an account can have when this replica decides on a new one. */
  public void limitBucketsPerAccount(int buckets) {
    bucketLimits = BucketLimits.DEFAULT.withOfAccount(buckets);
  }

  /** The memory of the group's buckets; empty until they are loaded. */
  public Optional<AccountShare.Use> bucketMemory() {
    return rows.counters().outlines().map(bucketLimits::use);
  }

  /** Whether the log accepts writes; see {@link ReplicatedLog#writable}. */
  public boolean writable() {
    return log.writable();
  }

  /** The quotas of this replica's buckets. */
  public GroupQuotas quotas() {
    return quotas;
  }

  /** This replica's log. */
  public ReplicatedLog log() {
    return log;
  }

  @Override
  public boolean leads() {
    return serves() && log.leadership().leader();
  }

  @Override
  public boolean follows() {
    return !alone && serves();
  }

  private boolean serves() {
    return !closed && !rows.health().damaged() && !log.doubts().outvoted();
  }

  @Override
  public Optional<String> leader() {
    return log.leader();
  }

  @Override
  public CompletionStage<IndexReply> carryOut(IndexCall call, Optional<CallId> id) {
    if (closed || (!alone && !leads())) {
      return CompletableFuture.failedFuture(notLeading());
    }
    var lease = keyLease;
    if (lease.isPresent()
        && call instanceof IndexCall.Write
        && (call instanceof IndexCall.WriteKeyRing || !lease.get().use())) {
      var renewal = lease.get().renew().toCompletableFuture();
      return passed(Timeouts.SHARED.limit(renewal, TimeUnit.MILLISECONDS.toNanos(KEY_REFRESH_MS)))
          .thenCompose(_ -> dispatch(call, id));
    }
    return dispatch(call, id);
  }

  private CompletionStage<IndexReply> dispatch(IndexCall call, Optional<CallId> id) {
    return switch (call) {
      case IndexCall.WriteKeyRing ring ->
          // Wait until a majority knows the commit, since their copies of the key ring are read
          // without a barrier.
          write(ring, id, events)
              .thenCompose(reply -> passed(log.spread()).thenApply(passed -> reply));
      case IndexCall.Write write ->
          keyRefresh.isEmpty() ? write(write, id, events) : writeWithFreshKeys(write, id);
      case IndexCall.Barrier(var asker) when asker.isPresent() -> readIndex(asker.get());
      case IndexCall.Read read -> read(read, log::readBarrier);
    };
  }

  /** Fails all later writes with this sentence. */
  public void refuseWrites(String reason) {
    writeRefusal = Optional.of(reason);
  }

  private RuntimeException notLeading() {
    return alone ? new StoreException(Failure.UNAVAILABLE) : new NotLeadingException();
  }

  /** Decides the call; if there are changes, completes once they are durable. */
  private CompletionStage<IndexReply> write(
      IndexCall.Write call, Optional<CallId> id, EventDecisions deciding) {
    if (writeRefusal.isPresent()) {
      return CompletableFuture.failedFuture(
          new StoreException(Failure.UNAVAILABLE, writeRefusal.get()));
    }
    if (!room.getAsBoolean()) {
      return CompletableFuture.failedFuture(
          new StoreException(Failure.UNAVAILABLE, "The disk is full."));
    }
    if (writing.incrementAndGet() > WAITING_MAX) {
      writing.decrementAndGet();
      return CompletableFuture.failedFuture(new StoreException(Failure.BUSY));
    }
    var answer = new CompletableFuture<IndexReply>();
    var counted = answer.whenComplete((reply, failure) -> writing.decrementAndGet());
    var request =
        new Request(id, view -> decide(view, call, deciding), answer, !restoresStore(call));
    bucketOfEvents(call)
        .filter(bucket -> hasLongRow(bucket.name()))
        .ifPresentOrElse(
            bucket -> longRowWrites.add(bucket, () -> submit(request)), () -> submit(request));
    return counted;
  }

  private static Optional<Bucket> bucketOfEvents(IndexCall.Write call) {
    return switch (call) {
      case IndexCall.Placed(_, var write) -> bucketOfEvents(write);
      case IndexCall.Attributed(_, var write) -> bucketOfEvents(write);
      default -> call.bucketOfEvents();
    };
  }

  private CompletionStage<IndexReply> submit(Request request) {
    if (arrivals.add(request)) {
      actor.tell(new Arrived());
    }
    if (closed) {
      // It may have arrived after the actor stopped.
      request.answer().completeExceptionally(notLeading());
    }
    return request.answer();
  }

  private CompletionStage<IndexReply> writeWithFreshKeys(
      IndexCall.Write call, Optional<CallId> id) {
    return write(call, id, events)
        .exceptionallyCompose(
            failure ->
                CommitKeys.refused(failure) || EventDecisions.doubted(failure)
                    ? refreshKeys()
                        .thenCompose(fresh -> write(call, id, fresh ? eventsAfterRefresh : events))
                    : CompletableFuture.failedStage(failure));
  }

  /** Never fails: a zone that is cut off goes by the keys that it has. */
  private CompletionStage<Boolean> refreshKeys() {
    return keyRefresh
        .orElseThrow()
        .get()
        .handle((_, failure) -> failure == null)
        .toCompletableFuture()
        .completeOnTimeout(false, KEY_REFRESH_MS, TimeUnit.MILLISECONDS);
  }

  /** A store is restored as it was, also where a bucket held more than its quota. */
  private static boolean restoresStore(IndexCall.Write call) {
    return call instanceof IndexCall.Restore(var saved) && !RestoreDecision.isOfObjects(saved);
  }

  private Decision<IndexReply> decide(
      IndexView view, IndexCall.Write call, EventDecisions deciding) {
    if (call instanceof IndexCall.Placed(var blobs, var write)) {
      if (!blobs.stream().allMatch(redundant)) {
        throw new StoreException(
            Failure.UNAVAILABLE,
            "Nodes that took the data have been removed from the cluster. Please try again.");
      }
      return decide(view, write, deciding);
    }
    if (!keyLease.map(KeyLease::isOfThisTerm).orElse(true)) {
      // The write has waited in the queue through an election.
      throw new StoreException(Failure.UNAVAILABLE);
    }
    var now = clock.instant();
    return deciding.decide(
        view,
        call,
        now,
        trusted,
        write -> {
          keys.check(view, write);
          bucketLimits.check(view, write);
          return alone
              ? ForgedRowDiscard.decide(view, write, now, trusted)
              : CallDecisions.decide(view, write, now, trusted);
        });
  }

  /** When the log refuses, another replica may lead by now. */
  private CompletionStage<Boolean> passed(CompletionStage<Void> step) {
    return step.handle(
        (done, failure) -> {
          if (failure != null) {
            throw notLeading();
          }
          return true;
        });
  }

  /** A linearizable read. */
  private CompletionStage<IndexReply> read(
      IndexCall.Read call, Supplier<CompletionStage<Void>> barrier) {
    return counted(
        () ->
            passed(barrier.get())
                .thenCompose(passed -> readNowOrSoon(call, view -> answer(view, call))));
  }

  private IndexReply answer(IndexView view, IndexCall.Read call) {
    return GroupQuotas.answers(call)
        ? quotas.answer(call)
        : orDeleted(call, CallDecisions.read(view, call));
  }

  /** A download goes on when its object is deleted. */
  private IndexReply orDeleted(IndexCall.Read call, IndexReply reply) {
    if (call instanceof IndexCall.ReadExtents read
        && reply instanceof IndexReply.ExtentRows page
        && page.rows().isEmpty()) {
      return rows.readDeleted(
              ExtentReads.group(read), view -> ExtentReads.page(view, read, /* deleted= */ true))
          .orElse(page);
    }
    return reply;
  }

  /** The position that a follower's reads will wait for. */
  private CompletionStage<IndexReply> readIndex(VoterTerm asker) {
    return read(new IndexCall.Barrier(Optional.of(asker)), () -> log.readBarrier(asker))
        .thenApply(
            reply -> {
              if (reply instanceof IndexReply.Applied(var index)) {
                log.announceCommit(asker.voter(), index);
              }
              return reply;
            });
  }

  /** Never waits for the disk, since a flush may take far longer than a call to the leader. */
  @Override
  public CompletionStage<Boolean> awaitApplied(long position) {
    return rows.applied().index() >= position || log.hasFlushed(position)
        ? waits.await(position)
        : CompletableFuture.completedStage(false);
  }

  @Override
  public Optional<VoterTerm> voterTerm() {
    return log.voterTerm();
  }

  @Override
  public CompletionStage<Optional<IndexReply>> readFollowing(IndexCall.Read call, long position) {
    if (!follows() || GroupQuotas.answers(call) || rows.applied().index() < position) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    return counted(
            () ->
                readNowOrSoon(
                    call,
                    view ->
                        CallDecisions.readIfAt(view, call, position)
                            .map(reply -> orDeleted(call, reply))))
        .exceptionallyCompose(
            failure ->
                StageFailure.cause(failure) instanceof NotLeadingException
                    ? CompletableFuture.completedStage(Optional.empty())
                    : CompletableFuture.failedStage(failure));
  }

  private <R> CompletionStage<R> counted(Supplier<CompletionStage<R>> read) {
    if (!reads.begin()) {
      return CompletableFuture.failedFuture(new StoreException(Failure.BUSY));
    }
    return read.get().whenComplete((reply, failure) -> reads.end());
  }

  /**
   * Reads on this thread if the rows are in memory, or if reads come one at a time, when handing
   * one over to another thread would cost more than the read.
   */
  private <R> CompletionStage<R> readNowOrSoon(IndexCall.Read call, Function<IndexView, R> read) {
    var found = new PartialRead();
    if (readsLongRow(call)) {
      return readAsync(longRowReader, read, found);
    }
    if (call.point() && !closed) {
      try {
        var value = rows.readHere(read, found, reads.oneAtATime());
        if (value.isPresent()) {
          return CompletableFuture.completedStage(value.get());
        }
      } catch (RuntimeException failure) {
        return CompletableFuture.failedStage(translated(failure));
      }
    }
    return readAsync(reader, read, found);
  }

  /** A caller that already has the bucket needs only its stamp, unless it has changed. */
  private boolean readsLongRow(IndexCall.Read call) {
    return call instanceof IndexCall.FindBucket(var name, var known)
        && known.isEmpty()
        && hasLongRow(name);
  }

  private boolean hasLongRow(String bucket) {
    return rows.counters().outlines().filter(all -> all.hasLongRow(bucket)).isPresent();
  }

  private <R> CompletionStage<R> readAsync(
      Executor threads, Function<IndexView, R> read, PartialRead found) {
    var answer = new CompletableFuture<R>();
    try {
      threads.execute(
          () -> {
            try {
              requireOpen();
              // Continuations run here, since another thread switch would cost as much as the read.
              answer.complete(rows.read(read, found));
            } catch (RuntimeException failure) {
              answer.completeExceptionally(translated(failure));
            }
          });
    } catch (RejectedExecutionException e) {
      answer.completeExceptionally(new StoreException(Failure.UNAVAILABLE));
    }
    return answer;
  }

  /** With damaged rows, a failure means that the call should be retried at the next leader. */
  private RuntimeException translated(RuntimeException failure) {
    return rows.health().damaged() ? notLeading() : failure;
  }

  private void requireOpen() {
    if (closed) {
      throw notLeading();
    }
  }

  /** Stops the actor, which refuses waiting requests. Blocks until it has stopped. */
  public void close() {
    closed = true;
    var stopped = Patterns.gracefulStop(Adapter.toClassic(actor), Duration.ofSeconds(10));
    stopped.toCompletableFuture().join();
  }
}
