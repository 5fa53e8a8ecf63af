package coffer.node.storage.quorum;

import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.placement.Placement;
import coffer.node.storage.piece.PieceFailures;
import coffer.node.storage.quorum.PieceState.Status;
import coffer.node.storage.quorum.WriteEffect.AddCopy;
import coffer.node.storage.quorum.WriteEffect.Avoid;
import coffer.node.storage.quorum.WriteEffect.Await;
import coffer.node.storage.quorum.WriteEffect.Delete;
import coffer.node.storage.quorum.WriteEffect.TimeFirstStripe;
import coffer.node.storage.quorum.WriteEvent.CallFailed;
import coffer.node.storage.quorum.WriteEvent.Cancelled;
import coffer.node.storage.quorum.WriteEvent.Confirmed;
import coffer.node.storage.quorum.WriteEvent.FirstStripeOverdue;
import coffer.node.storage.quorum.WriteEvent.Overdue;
import coffer.node.storage.quorum.WriteEvent.Paused;
import coffer.node.storage.quorum.WriteEvent.Sent;
import coffer.node.storage.quorum.WriteEvent.Unreachable;
import coffer.node.storage.quorum.WriteState.Broken;
import coffer.node.storage.quorum.WriteState.Closing;
import coffer.node.storage.quorum.WriteState.Durable;
import coffer.node.storage.quorum.WriteState.Failed;
import coffer.node.storage.quorum.WriteState.Lost;
import coffer.node.storage.quorum.WriteState.Open;
import coffer.node.storage.quorum.WriteState.Salvaged;
import coffer.node.storage.quorum.WriteState.Salvaging;
import coffer.node.storage.quorum.WriteState.Starting;
import coffer.node.storage.quorum.WriteState.Streaming;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The step from one {@link QuorumWrite} to the next. It notes the event, and then advances the
 * state as far as the pieces allow. Its fields are a working copy, which only the constructor
 * changes.
 */
public final class Transition {
  /** The number of chunks that a copy may be behind before the blob waits for it. */
  public static final int COPY_LAG_MAX = 4;

  /** The number of stripes that a shard may be behind before the blob waits for it. */
  static final int SHARD_LAG_MAX = 2;

  private final QuorumWrite before;
  private final Backpressure load;
  private final List<PieceState> pieces;
  private final List<WriteEffect> effects = new ArrayList<>();
  private WriteState state;
  private Quorum quorum;
  private List<Member> spares;
  private boolean replaceable;
  private Sent sent;
  private int settled;

  Transition(QuorumWrite before, WriteEvent event, Backpressure load) {
    this.before = before;
    this.load = load;
    pieces = new ArrayList<>(before.pieces());
    state = before.state();
    quorum = before.quorum();
    spares = before.spares();
    replaceable = before.replaceable();
    sent = before.sent();
    settled = before.settled();
    note(event);
    advance();
    replaceable &=
        sent.stripes() <= 1
            && !spares.isEmpty()
            && !(state instanceof Broken)
            && count(PieceState::isUnfinished) > 0;
  }

  /** The write after the event. */
  public QuorumWrite next() {
    return new QuorumWrite(
        state, quorum, before.restart(), List.copyOf(pieces), spares, replaceable, sent, settled);
  }

  /** What the writer must do, in this order. */
  public List<WriteEffect> effects() {
    return Collections.unmodifiableList(effects);
  }

  private void note(WriteEvent event) {
    switch (event) {
      case Sent further -> sent = further;
      case Paused() -> replaceable = false;
      case Confirmed(int at, int cells, boolean flushed) -> confirm(at, cells, flushed);
      case CallFailed(int at, var cause, boolean last) -> dropFailed(at, cause, last);
      case Overdue(int at) -> {
        if (pieces.get(at).status() == Status.AWAITED) {
          set(at, Status.OVERDUE);
        }
      }
      case FirstStripeOverdue() -> {
        if (state instanceof Starting && !holds(this::hasFirstStripe)) {
          loseQuorum(piece -> piece.isLive() && !hasFirstStripe(piece));
        }
      }
      case Unreachable(var nodes) -> dropUnreachable(nodes);
      case Cancelled(var error) -> fail(state instanceof Failed(var first) ? first : error);
    }
  }

  private void advance() {
    if (state instanceof Open) {
      if (!holds(PieceState::isLive)) {
        loseQuorum(piece -> piece.failure().isPresent());
      } else if (holds(PieceState::isFlushed)) {
        state = awaitsAtEnd() ? new Closing() : new Durable();
      } else {
        settleStripes();
      }
    }
    if (state instanceof Salvaging(var error)) {
      if (count(PieceState::isLive) < quorum.data()) {
        fail(error);
      } else if (count(PieceState::isFlushed) >= quorum.data()) {
        state = new Salvaged(error);
      }
    }
  }

  private void confirm(int at, int cells, boolean flushed) {
    var piece = pieces.get(at);
    if (piece.isUnfinished()) {
      var status = flushed ? Status.FLUSHED : Status.WRITING;
      pieces.set(at, new PieceState(piece.node(), status, cells, Optional.empty()));
    }
  }

  private void settleStripes() {
    int stripes = sent.ended() ? sent.stripes() - 1 : sent.stripes();
    while (settled < stripes && holds(piece -> piece.cells() > settled) && !awaitsLagging()) {
      settled++;
      state = new Streaming();
    }
    // Once k shards have arrived, the others get limited time. Copies might do without them.
    if (state instanceof Starting(boolean timed)
        && !timed
        && quorum.isCoded()
        && sent.stripes() > 0
        && count(this::hasFirstStripe) >= quorum.data()) {
      state = new Starting(/* timed= */ true);
      effects.add(new TimeFirstStripe());
    }
  }

  /** If the first stripe is the only one, it counts when it is flushed. */
  private boolean hasFirstStripe(PieceState piece) {
    return sent.ended() && sent.stripes() == 1
        ? piece.isFlushed()
        : piece.isLive() && piece.cells() > 0;
  }

  /**
   * Whether the next stripe, which a quorum has confirmed, waits for pieces that are too far
   * behind. Those that are overdue are dropped; the quorum does not need them.
   */
  private boolean awaitsLagging() {

    boolean awaits = false;
    for (int at = 0; at < pieces.size(); at++) {
      var piece = pieces.get(at);
      if (piece.isUnfinished() && settled - piece.cells() >= lagMax()) {
        if (piece.status() == Status.OVERDUE) {
          drop(at);
        } else {
          await(at, /* last= */ false);
          awaits = true;
        }
      }
    }
    return awaits;
  }

  /**
   * The lag from which on a piece is awaited. If memory is short, a shard may still lack the latest
   * stripe, because the upload has reserved memory for one stripe.
   */
  private int lagMax() {
    if (quorum.isCoded()) {
      return load.memoryFull() ? 1 : SHARD_LAG_MAX;
    }
    return load.memoryFull() ? 0 : COPY_LAG_MAX;
  }

  /** Whether a blob whose quorum is flushed waits for other pieces. Overdue ones may still come. */
  private boolean awaitsAtEnd() {
    boolean awaits = false;
    for (int at = 0; at < pieces.size(); at++) {
      var piece = pieces.get(at);
      if (piece.status() == Status.OVERDUE) {
        if (load.memoryFull() && piece.cells() < sent.stripes() - 1) {
          drop(at);
        }
      } else if (piece.isUnfinished() && isWorthWaitingFor(at)) {
        await(at, /* last= */ true);
        awaits = true;
      }
    }
    return awaits;
  }

  /**
   * A shard or a sibling that is missing leaves the blob with less redundancy than the layout
   * promises. A backlog or a lack of memory would grow with each new blob.
   */
  private boolean isWorthWaitingFor(int at) {
    return quorum.isCoded() || hasSibling(at) || load.memoryFull() || load.backlogged().test(at);
  }

  private void await(int at, boolean last) {
    if (pieces.get(at).status() == Status.WRITING) {
      set(at, Status.AWAITED);
      effects.add(new Await(at, last));
    }
  }

  private void dropFailed(int at, Throwable cause, boolean last) {
    var piece = pieces.get(at);
    if (!piece.isUnfinished()) {
      return;
    }
    pieces.set(at, new PieceState(piece.node(), Status.DROPPED, piece.cells(), Optional.of(cause)));
    // The last call may have been carried out all the same, and then the piece is sound.
    if (!last) {
      effects.add(new Delete(at));
    }
    if (cause instanceof PeerException && !(cause instanceof PeerException.Refused)) {
      avoid(piece);
    }
    if (piece.cells() == 0 && PieceFailures.isWithoutDrive(cause) && hasSibling(at)) {
      quorum = quorum.withoutDrive();
    }
    if (replaceable) {
      replace(piece.node());
    }
    if (state instanceof Open
        && quorum.domain() == Quorum.Domain.DRIVE
        && PieceFailures.isFull(cause)) {
      refuseForLackOfRoom(PieceFailures.error(List.of(cause)));
    }
  }

  private void replace(Member failed) {
    var spare = Placement.standIn(spares, failed, PieceState.nodes(pieces, PieceState::isLive));
    spares = spares.stream().filter(other -> other != spare).toList();
    pieces.add(PieceState.on(spare));
    effects.add(new AddCopy(spare));
  }

  /**
   * A single node does not go on without a full drive, since no repair could follow. Shards may
   * still give way to copies, which need fewer drives.
   */
  private void refuseForLackOfRoom(StoreException error) {
    if (quorum.isCoded() && settled == 0) {
      restartOrFail(error);
    } else {
      fail(error);
    }
  }

  /**
   * Drops the unfinished pieces of unreachable nodes, if the blob can go on or start again without
   * them. That includes pieces that only wait for the client: a node that restarts forgets them,
   * and all nodes may have done so before a slow client sends more. Otherwise the pieces stay,
   * since their nodes may only be cut off for a moment.
   */
  private void dropUnreachable(Set<Member> nodes) {
    Predicate<PieceState> stays =
        piece -> piece.isFlushed() || (piece.isLive() && !nodes.contains(piece.node()));
    var reachable = before.nodes().stream().filter(node -> !nodes.contains(node)).toList();
    boolean canRestart =
        before.restart().allows(settled)
            && count(stays) >= quorum.data()
            && quorum.ofCopies().holds(reachable);
    if (state instanceof Open && (holds(stays) || canRestart)) {
      dropAll(piece -> piece.isLive() && !stays.test(piece));
    }
  }

  private void loseQuorum(Predicate<PieceState> atFault) {
    var blamed = pieces.stream().filter(atFault).toList();
    var error =
        PieceFailures.error(blamed.stream().flatMap(piece -> piece.failure().stream()).toList());
    // A busy node keeps getting shards, since copies would only add to its work.
    if (error.failure() != Failure.BUSY) {
      blamed.forEach(this::avoid);
    }
    restartOrFail(error);
  }

  private void restartOrFail(StoreException error) {
    if (!before.restart().allows(settled)) {
      fail(error);
    } else if (settled == 0) {
      dropAll(_ -> true);
      state = new Lost(error);
    } else {
      state = new Salvaging(error);
    }
  }

  private void fail(StoreException error) {
    dropAll(_ -> true);
    state = new Failed(error);
  }

  private void avoid(PieceState piece) {
    if (quorum.isCoded()) {
      effects.add(new Avoid(piece.node()));
    }
  }

  private void dropAll(Predicate<PieceState> which) {
    for (int at = 0; at < pieces.size(); at++) {
      if (which.test(pieces.get(at))) {
        drop(at);
      }
    }
  }

  private void drop(int at) {
    set(at, Status.DROPPED);
    effects.add(new Delete(at));
  }

  private void set(int at, Status status) {
    pieces.set(at, pieces.get(at).in(status));
  }

  /** Whether the piece shares its node with another one. */
  private boolean hasSibling(int at) {
    var node = pieces.get(at).node();
    return count(piece -> Placement.same(piece.node(), node)) > 1;
  }

  /** Whether the live pieces that meet the condition are a quorum. */
  private boolean holds(Predicate<PieceState> condition) {
    return quorum.holds(PieceState.nodes(pieces, piece -> piece.isLive() && condition.test(piece)));
  }

  private int count(Predicate<PieceState> condition) {
    return PieceState.count(pieces, condition);
  }
}
