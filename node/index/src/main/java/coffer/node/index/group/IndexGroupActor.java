package coffer.node.index.group;

import coffer.node.index.call.CallId;
import coffer.node.index.call.IndexReply;
import coffer.node.index.call.NotLeadingException;
import coffer.node.index.database.IndexRows;
import coffer.node.index.decision.Decision;
import coffer.node.index.group.BatchDecision.Batch;
import coffer.node.index.group.BatchDecision.Outcome;
import coffer.node.index.group.BatchDecision.Request;
import coffer.node.index.log.ReplicatedLog;
import coffer.node.index.quota.GroupQuotas;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.stage.Reason;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The actor that decides all writes of a group, in batches; see {@link BatchDecision}.
 *
 * <p>One entry is in flight at a time, while further requests queue up, so that no decision depends
 * on an entry that fails later. After an entry that was not acknowledged, an empty one must be
 * acknowledged first, since the other may still be in the log before it.
 *
 * <p>A batch without changes, such as a failed condition or the deletion of a missing key, has no
 * entry whose commit would prove that this replica still leads. Like a read, it is answered only
 * after a majority has confirmed that.
 *
 * <p>In a cluster, requests fail with {@link NotLeadingException} as soon as another replica may
 * lead, to be retried there. A standalone replica keeps them for a while.
 */
final class IndexGroupActor {
  /** Number of attempts with an empty entry before waiting requests are refused. */
  private static final int RECOVERY_TRIES = 20;

  private static final Duration RECOVERY_PAUSE = Duration.ofMillis(100);
  private static final Duration PRUNE_PAUSE = Duration.ofSeconds(10);

  sealed interface Command {}

  /** The {@link WriteQueue} is not empty. */
  record Arrived() implements Command {}

  private record Acknowledged(Batch batch, Optional<Throwable> failure) implements Command {}

  private record Confirmed(Batch batch, long term, boolean succeeded) implements Command {}

  private record Recovered(boolean succeeded) implements Command {}

  private record Recover() implements Command {}

  private record Prune() implements Command {}

  private record Pruned(boolean succeeded) implements Command {}

  /**
   * The actor's dependencies.
   *
   * @param arrivals the queue of requests
   * @param alone whether this is the only replica
   * @param answers completes answers, so that callers' continuations do not run in the actor
   */
  record Parts(
      IndexRows rows,
      GroupQuotas quotas,
      ReplicatedLog log,
      WriteQueue arrivals,
      InstantSource clock,
      boolean alone,
      Executor answers) {}

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final Parts parts;
  private final IndexRows rows;
  private final ReplicatedLog log;
  private final SecureRandom random = new SecureRandom();
  private final RecentCalls recent = new RecentCalls();
  private final RowExpiry expiry;
  private final ArrayDeque<Request> waiting = new ArrayDeque<>();
  private Optional<Batch> inFlight = Optional.empty();
  private boolean recovering;
  private int recoveryTries;
  private boolean pruning;

  static Behavior<Command> create(Parts parts) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay(new Prune(), PRUNE_PAUSE);
                  return new IndexGroupActor(context, timers, parts).running();
                }));
  }

  private IndexGroupActor(
      ActorContext<Command> context, TimerScheduler<Command> timers, Parts parts) {
    this.context = context;
    this.timers = timers;
    this.parts = parts;
    this.rows = parts.rows();
    this.log = parts.log();
    this.expiry = new RowExpiry(parts.clock(), System::nanoTime);
  }

  private Behavior<Command> running() {
    return Behaviors.receive(Command.class)
        .onMessage(Command.class, this::onCommand)
        .onSignal(PostStop.class, signal -> onStop())
        .build();
  }

  private Behavior<Command> onCommand(Command command) {
    switch (command) {
      case Arrived() -> {
        // The queue is checked after every command.
      }
      case Acknowledged(var batch, var failure) -> onAcknowledged(batch, failure);
      case Confirmed(var batch, var term, var succeeded) -> onConfirmed(batch, term, succeeded);
      case Recovered(var succeeded) -> onRecovered(succeeded);
      case Recover() -> tryToRecover();
      case Prune() -> prune();
      case Pruned(var succeeded) -> onPruned(succeeded);
    }
    proposeNext();
    return Behaviors.same();
  }

  private void prune() {
    if (pruning || !log.leadership().leader()) {
      return;
    }
    pruning = true;
    var answer = new CompletableFuture<IndexReply>();
    context.pipeToSelf(answer, (done, failure) -> new Pruned(failure == null));
    waiting.add(new Request(Optional.empty(), this::expired, answer));
  }

  private Decision<IndexReply> expired(IndexView view) {
    return new Decision<>(expiry.next(view, log.leadership().term()), new IndexReply.Done());
  }

  /** The next batch queues up behind the writes that have arrived meanwhile. */
  private void onPruned(boolean succeeded) {
    pruning = false;
    if (!succeeded) {
      expiry.forget();
    } else if (expiry.isBehind()) {
      prune();
    }
  }

  private void proposeNext() {
    while (inFlight.isEmpty() && !recovering && parts.arrivals().takeOrRest(waiting)) {
      var leadership = log.leadership();
      if (!leadership.leader() || rows.health().damaged()) {
        if (parts.alone()) {
          startRecovery();
        } else {
          refuseWaiting();
        }
        continue;
      }
      var batch = decided(leadership.term());
      if (batch.outcomes().stream().anyMatch(this::dependsOnDamage)) {
        batch.outcomes().forEach(outcome -> refuse(outcome.answer()));
      } else if (batch.changes().isEmpty()) {
        confirm(batch, leadership.term());
      } else if (!rows.entryGuard().mayPropose()) {
        batch.outcomes().forEach(outcome -> refuse(outcome.answer()));
      } else {
        inFlight = Optional.of(batch);
        context.pipeToSelf(
            log.propose(leadership.term(), rows.entry(batch.changes())),
            (position, failure) -> new Acknowledged(batch, Optional.ofNullable(failure)));
      }
    }
  }

  private void confirm(Batch batch, long term) {
    if (parts.alone()) {
      batch.outcomes().forEach(this::answer);
    } else {
      inFlight = Optional.of(batch);
      context.pipeToSelf(
          log.readBarrier(), (_, failure) -> new Confirmed(batch, term, failure == null));
    }
  }

  /** A confirmation in a later term is no proof, since another replica may have led in between. */
  private void onConfirmed(Batch batch, long term, boolean succeeded) {
    inFlight = Optional.empty();
    if (succeeded && log.leadership().term() == term) {
      batch.outcomes().forEach(this::answer);
    } else {
      batch.outcomes().forEach(outcome -> refuse(outcome.answer()));
    }
  }

  /** Decides the next batch; an empty one when the rows are too damaged. */
  private Batch decided(long term) {
    try {
      return rows.decide(view -> decideBatch(view, term));
    } catch (UncheckedIOException | CorruptRowException unread) {
      context.getLog().error("cannot read the index rows: {}", Reason.of(unread));
      refuseWaiting();
      return new Batch(new RowChanges(), List.of(), Map.of());
    }
  }

  /** Whether the decision read damaged rows, and is left to the next leader. */
  private boolean dependsOnDamage(Outcome outcome) {
    return outcome instanceof Outcome.Refused(var answer, var why) && rows.health().found(why);
  }

  private Batch decideBatch(IndexView applied, long term) {
    if (!parts.alone() && !recent.known(term)) {
      recent.load(applied, term);
    }
    var row = RowKeys.calls(parts.clock().instant(), CallId.random(random).bytes());
    return BatchDecision.decide(applied, waiting, recent, parts.quotas().nextBatch(), row);
  }

  private void onAcknowledged(Batch batch, Optional<Throwable> failure) {
    inFlight = Optional.empty();
    if (failure.isEmpty()) {
      batch.calls().forEach(recent::add);
      batch.outcomes().forEach(this::answer);
    } else {
      context.getLog().warn("a log entry was not acknowledged: {}", failure.get().toString());
      recent.forget();
      batch.outcomes().forEach(outcome -> refuse(outcome.answer()));
      startRecovery();
    }
  }

  private void startRecovery() {
    recovering = true;
    recoveryTries = 0;
    tryToRecover();
  }

  private void tryToRecover() {
    var leadership = log.leadership();
    if (leadership.leader()) {
      context.pipeToSelf(
          log.propose(leadership.term(), new byte[0]),
          (position, failure) -> new Recovered(failure == null));
    } else if (parts.alone()) {
      onRecovered(false);
    } else {
      // When this replica leads again, it will have applied the entry if that was committed.
      recovering = false;
      refuseWaiting();
    }
  }

  private void onRecovered(boolean succeeded) {
    recovering = !succeeded;
    if (recovering) {
      if (++recoveryTries >= RECOVERY_TRIES) {
        refuseWaiting();
      }
      timers.startSingleTimer(new Recover(), RECOVERY_PAUSE);
    }
  }

  private void answer(Outcome outcome) {
    parts
        .answers()
        .execute(
            () -> {
              switch (outcome) {
                case Outcome.Done(var answer, var reply) -> answer.complete(reply);
                case Outcome.Refused(var answer, var why) -> answer.completeExceptionally(why);
              }
            });
  }

  private void refuse(CompletableFuture<?> answer) {
    var why = parts.alone() ? new StoreException(Failure.UNAVAILABLE) : new NotLeadingException();
    parts.answers().execute(() -> answer.completeExceptionally(why));
  }

  private void refuseWaiting() {
    parts.arrivals().takeTo(waiting);
    waiting.forEach(request -> refuse(request.answer()));
    waiting.clear();
  }

  private Behavior<Command> onStop() {
    inFlight.ifPresent(batch -> batch.outcomes().forEach(outcome -> refuse(outcome.answer())));
    refuseWaiting();
    return Behaviors.same();
  }
}
