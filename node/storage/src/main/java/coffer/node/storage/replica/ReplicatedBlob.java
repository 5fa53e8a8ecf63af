package coffer.node.storage.replica;

import coffer.node.peer.Member;
import coffer.node.peer.placement.Placement;
import coffer.stage.Reason;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The writer of a replicated blob, which sends each chunk to several nodes at once, in one stream
 * to each. A chunk is acknowledged, and the blob durable, once a quorum confirms it; the other
 * replicas continue. A replica that fails, or lags for longer than {@link Stragglers} allows, is
 * dropped, and later restored by its node; before the second chunk, another node replaces it. Where
 * a node has several copies, the end waits for all of them, with the same patience. Where it has
 * all, a full drive fails the blob. Without a quorum, the replicas that are left are finished as
 * its remains.
 */
final class ReplicatedBlob implements QuorumWriter {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicatedBlob.class);

  /** Number of chunks that a replica may lag before the blob waits for it. */
  static final int BEHIND_MAX = 4;

  private final String blobId;
  private final OptionalInt chunks;
  private final Function<Member, PieceWriter> opener;
  private final Stragglers stragglers;
  private final boolean endsEarly;
  private final CompletableFuture<Remains> remains = new CompletableFuture<>();
  private final CompletableFuture<Void> idle = new CompletableFuture<>();
  private final List<Member> spares;
  private final List<Copy> copies = new ArrayList<>();
  private final List<Delivery> unsettled = new ArrayList<>();
  private final List<Throwable> causes = new ArrayList<>();

  /** Actions to run after the lock is released: calls, and completions of stages. */
  private final Deque<Runnable> effects = new ArrayDeque<>();

  /** All deliveries so far, while they can still be replayed to a replacement node. */
  private @Nullable List<Delivery> replay = new ArrayList<>();

  private CopyQuorum quorum;
  private @Nullable Delivery ending;
  private int appended;
  private boolean acknowledged;
  private boolean discarded;
  private @Nullable StoreException failure;

  /** One replica; guarded by the blob. */
  private static final class Copy {
    private final Member member;
    private final PieceWriter writer;
    private final Stragglers.Patience patience;
    private final Deque<Delivery> waiting = new ArrayDeque<>();
    private final Deque<Delivery> unanswered = new ArrayDeque<>();

    /** Completes when the answer to its latest call has been handled. */
    private CompletableFuture<Void> handled = CompletableFuture.completedFuture(null);

    /** Whether a call is about to be made, which the next one must not overtake. */
    private boolean calling;

    private boolean dropped;
    private boolean abandoned;
    private boolean finished;

    private Copy(Member member, PieceWriter writer, Stragglers.Patience patience) {
      this.patience = patience;
      this.member = member;
      this.writer = writer;
    }

    private Member member() {
      return member;
    }
  }

  /**
   * @param chunks their number, if known
   * @param opener starts the next copy on a node
   * @param endsEarly whether replicas may be finished without all chunks, as remains
   */
  ReplicatedBlob(
      String blobId,
      OptionalInt chunks,
      CopyPlan plan,
      Function<Member, PieceWriter> opener,
      Stragglers stragglers,
      boolean endsEarly) {
    this.endsEarly = endsEarly;
    this.stragglers = stragglers;
    this.blobId = blobId;
    this.chunks = chunks;
    this.quorum = plan.quorum();
    this.opener = opener;
    this.spares = new ArrayList<>(plan.spares());
    plan.targets().forEach(this::open);
  }

  private Copy open(Member node) {
    var copy = new Copy(node, opener.apply(node), stragglers.with(node));
    copies.add(copy);
    return copy;
  }

  @Override
  public String blobId() {
    return blobId;
  }

  @Override
  public CompletionStage<Void> append(byte[] bytes, int length) {
    return append(bytes, length, unused -> {});
  }

  @Override
  public CompletionStage<Void> append(byte[] bytes, int length, Consumer<byte[]> reuse) {
    Delivery delivery;
    synchronized (this) {
      int number = appended++;
      boolean last = chunks.isPresent() && chunks.getAsInt() == appended;
      delivery = new Delivery(number, bytes, length, last, reuse);
      if (number > 0) {
        forgetReplay();
      }
      add(delivery);
    }
    carryOut();
    return delivery.done;
  }

  @Override
  public synchronized void pause() {
    forgetReplay();
  }

  private void forgetReplay() {
    if (replay != null) {
      replay.forEach(Delivery::release);
      replay = null;
    }
  }

  @Override
  public CompletionStage<Void> finish() {
    Delivery delivery;
    synchronized (this) {
      var known = failure == null ? ending : null;
      delivery = known == null ? Delivery.end(appended) : known;
      if (known == null) {
        add(delivery);
      }
    }
    carryOut();
    return delivery.done;
  }

  @Override
  public void abandon() {
    synchronized (this) {
      failAll(new StoreException(Failure.UNAVAILABLE));
    }
    carryOut();
  }

  @Override
  public CompletionStage<Remains> remains() {
    return remains;
  }

  @Override
  public synchronized Flushed flushed() {
    return new Flushed(copies.stream().filter(copy -> copy.finished).map(Copy::member).toList(), 1);
  }

  @Override
  public CompletionStage<Flushed> ended() {
    return idle.thenApply(_ -> flushed());
  }

  private void add(Delivery delivery) {
    var failed = failure;
    if (failed != null) {
      effects.add(() -> delivery.done.completeExceptionally(failed));
      return;
    }
    if (delivery.last) {
      ending = delivery;
    }
    if (replay != null) {
      replay.add(delivery);
    }
    unsettled.add(delivery);
    for (var copy : copies) {
      if (!copy.dropped) {
        queue(copy, delivery);
      }
    }
  }

  private void queue(Copy copy, Delivery delivery) {
    delivery.copies++;
    delivery.holders++;
    copy.waiting.add(delivery);
    send(copy);
  }

  private void send(Copy copy) {
    boolean idle = copy.unanswered.isEmpty();
    if (!copy.waiting.isEmpty() && !copy.calling && (idle || copy.writer.takesMore())) {
      if (idle) {
        copy.patience.called();
      }
      var delivery = copy.waiting.remove();
      copy.unanswered.add(delivery);
      copy.calling = true;
      effects.add(() -> call(copy, delivery));
    }
  }

  private void call(Copy copy, Delivery delivery) {
    var sent = delivery.sendTo(copy.writer);
    var handled = new CompletableFuture<Void>();
    CompletableFuture<Void> before;
    synchronized (this) {
      before = copy.handled;
      copy.handled = handled;
      copy.calling = false;
      send(copy);
    }
    // In order, or a replica could count for the end and still be dropped as one that lags.
    before
        .thenCompose(_ -> sent)
        .whenComplete((_, failed) -> answered(copy, delivery, failed))
        .whenComplete((_, _) -> handled.complete(null));
  }

  private void answered(Copy copy, Delivery delivery, @Nullable Throwable failed) {
    synchronized (this) {
      copy.unanswered.removeFirst();
      copy.patience.answered();
      letGo(delivery);
      if (copy.abandoned) {
        deleteIfIdle(copy);
      } else if (failed != null) {
        failed(copy, delivery, StageFailure.cause(failed));
      } else if (!copy.dropped) {
        delivery.acks.add(copy.member);
        if (replay == null || delivery.last) {
          delivery.release();
        }
        copy.finished = delivery.last;
        send(copy);
        if (failure == null
            && !enough(delivery.acks)
            && unsettled.contains(delivery)
            && !enough(holders())) {
          // No failure will end the wait for a quorum that these replicas cannot form.
          lose(new StoreException(Failure.UNAVAILABLE));
        }
      }
      settle();
      offerRemains();
      if (copies.stream().allMatch(one -> one.finished || one.dropped)) {
        effects.add(() -> idle.complete(null));
      }
    }
    carryOut();
  }

  /** Acknowledges the deliveries that a quorum has confirmed, unless a replica is to catch up. */
  private void settle() {
    for (var deliveries = unsettled.iterator(); deliveries.hasNext(); ) {
      var delivery = deliveries.next();
      if (enough(delivery.acks) && !awaitsStraggler(delivery)) {
        deliveries.remove();
        acknowledged = true;
        if (delivery.holders > 0) {
          delivery.lags = true;
          stragglers.lagging(delivery.length());
        }
        effects.add(() -> delivery.done.complete(null));
      }
    }
  }

  /**
   * Begins to wait for the replicas that are too far behind a delivery, or drops them. The last
   * delivery waits only for a node with a backlog, which would otherwise grow with each new blob,
   * and for the further drives of a node. Without memory for stragglers, none may be behind.
   */
  private boolean awaitsStraggler(Delivery delivery) {
    boolean awaits = false;
    boolean full = !stragglers.hasRoomFor(delivery.length());
    for (var copy : copies) {
      var oldest = copy.unanswered.peek();
      if (oldest == null || copy.dropped) {
        continue;
      }
      int lag = delivery.number - oldest.number;
      boolean behind =
          (full && lag >= 0)
              || (delivery.last ? copy.writer.backlogged() || hasSibling(copy) : lag >= BEHIND_MAX);
      if (behind && copy.patience.await(delivery.last, () -> tooLate(copy))) {
        awaits = true;
      } else if (behind && (!delivery.last || (full && lag > 0))) {
        dropSlow(copy);
      }
    }
    return awaits;
  }

  private boolean hasSibling(Copy copy) {
    return copies.stream().anyMatch(one -> one != copy && Placement.same(one.member, copy.member));
  }

  private void tooLate(Copy copy) {
    synchronized (this) {
      copy.patience.end();
      settle();
    }
    carryOut();
  }

  private void dropSlow(Copy copy) {
    if (enoughWithout(copy)) {
      LOG.debug("blob {}: dropped the slow replica on node {}", blobId, copy.member.nodeId());
      drop(copy);
    }
  }

  /** Whether it has neither failed nor got its last chunk. */
  synchronized boolean isOpen() {
    return failure == null && ending == null;
  }

  /** Drops the replicas of the chosen nodes, if the blob is begun and waits only for its client. */
  void dropWhileIdle(Function<SilentNodeWatch.IdleBlob, List<Member>> choice) {
    synchronized (this) {
      if (!isOpen() || appended == 0 || !unsettled.isEmpty()) {
        return;
      }
      var candidates = Stream.concat(copies.stream().map(Copy::member), spares.stream()).toList();
      var chosen = choice.apply(new SilentNodeWatch.IdleBlob(holders(), candidates, quorum));
      if (chosen.isEmpty()) {
        return;
      }
      LOG.debug("blob {}: dropped the replicas of silent nodes", blobId);
      copies.stream()
          .filter(copy -> !copy.dropped && chosen.contains(copy.member))
          .forEach(this::drop);
      if (!enough(holders())) {
        lose(new StoreException(Failure.UNAVAILABLE));
      }
    }
    carryOut();
  }

  /** The node of each replica that has not been dropped. */
  private List<Member> holders() {
    return copies.stream().filter(copy -> !copy.dropped).map(Copy::member).toList();
  }

  private void failed(Copy copy, Delivery delivery, Throwable cause) {
    if (copy.dropped) {
      return;
    }
    LOG.debug(
        "blob {}: replica on node {} failed: {}", blobId, copy.member.nodeId(), Reason.of(cause));
    causes.add(cause);
    stop(copy);
    if (failure != null) {
      abandon(copy);
      return;
    }
    if (delivery.number == 0 && ReplicaFailures.isWithoutDrive(cause) && hasSibling(copy)) {
      quorum = quorum.withoutDrive();
    }
    if (!delivery.last) {
      // The last delivery may have been carried out all the same, and a surplus replica does no
      // harm.
      abandon(copy);
    }
    if (replay != null && !spares.isEmpty()) {
      replace(copy.member, replay);
    }
    boolean ended = ending != null && enough(ending.acks);
    if (quorum.nodes() == 1
        && ReplicaFailures.isFull(cause)
        && (ending == null || unsettled.contains(ending))) {
      failAll(ReplicaFailures.error(List.of(cause)));
    } else if (!ended && !enough(holders())) {
      lose(ReplicaFailures.error(causes));
    }
  }

  /** Fails the blob, but lets the replicas that are left finish with the chunks so far. */
  private void lose(StoreException reason) {
    if (!endsEarly || chunks.orElse(0) == 1) {
      failAll(reason);
      return;
    }
    refuse(reason);
    if (ending == null) {
      var end = Delivery.end(appended);
      copies.stream().filter(copy -> !copy.dropped).forEach(copy -> queue(copy, end));
    }
  }

  private void offerRemains() {
    var failed = failure;
    if (failed == null || discarded) {
      return;
    }
    if (!acknowledged) {
      effects.add(() -> remains.complete(_ -> CompletableFuture.completedFuture(List.of())));
    } else if (copies.stream().anyMatch(copy -> copy.finished)) {
      effects.add(() -> remains.complete(this::readBack));
    } else if (copies.stream().allMatch(copy -> copy.dropped)) {
      effects.add(() -> remains.completeExceptionally(failed));
    }
  }

  private CompletionStage<List<byte[]>> readBack(int chunk) {
    List<Copy> finished;
    synchronized (this) {
      finished = copies.stream().filter(copy -> copy.finished).toList();
    }
    var read = finished.getFirst().writer.read(chunk);
    for (var other : finished.subList(1, finished.size())) {
      read = read.exceptionallyCompose(_ -> other.writer.read(chunk));
    }
    return read.thenApply(List::of);
  }

  private void replace(Member gone, List<Delivery> deliveries) {
    var others = holders();
    var spare = Placement.standIn(spares, gone, others);
    spares.remove(spare);
    var copy = open(spare);
    deliveries.forEach(delivery -> queue(copy, delivery));
  }

  private void stop(Copy copy) {
    copy.dropped = true;
    copy.waiting.forEach(this::letGo);
    copy.waiting.clear();
    copy.patience.end();
  }

  private void letGo(Delivery delivery) {
    if (--delivery.holders == 0 && delivery.lags) {
      delivery.lags = false;
      stragglers.lagging(-delivery.length());
    }
  }

  private void drop(Copy copy) {
    stop(copy);
    abandon(copy);
  }

  private void abandon(Copy copy) {
    if (!copy.abandoned) {
      copy.abandoned = true;
      deleteIfIdle(copy);
    }
  }

  private void deleteIfIdle(Copy copy) {
    if (copy.unanswered.isEmpty()) {
      effects.add(copy.writer::abandon);
    }
  }

  private void failAll(StoreException reason) {
    refuse(reason);
    copies.forEach(this::drop);
    discarded = true;
    effects.add(() -> remains.completeExceptionally(reason));
  }

  private void refuse(StoreException reason) {
    if (failure == null) {
      failure = reason;
    }
    for (var delivery : unsettled) {
      effects.add(() -> delivery.done.completeExceptionally(reason));
    }
    unsettled.clear();
    replay = null;
  }

  private boolean enoughWithout(Copy left) {
    return enough(
        copies.stream().filter(one -> !one.dropped && one != left).map(Copy::member).toList());
  }

  private boolean enough(List<Member> members) {
    return quorum.holds(members);
  }

  private void carryOut() {
    while (true) {
      Runnable effect;
      synchronized (this) {
        effect = effects.poll();
      }
      if (effect == null) {
        return;
      }
      effect.run();
    }
  }
}
