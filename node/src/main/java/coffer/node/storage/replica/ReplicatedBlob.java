package coffer.node.storage.replica;

import coffer.kms.stage.Reason;
import coffer.kms.stage.StageFailure;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Placement.Plan;
import coffer.node.storage.BlobWriter;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The writer of a replicated blob, which sends each chunk to several nodes at once, with one call
 * at a time to each. A chunk is acknowledged, and the blob durable, once a quorum confirms it; the
 * other replicas continue. A replica that fails, or lags for longer than {@link Stragglers} allows,
 * is dropped, and later restored by its node; before the second chunk, another node replaces it.
 */
final class ReplicatedBlob implements BlobWriter {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicatedBlob.class);

  /** Number of chunks that a replica may lag before the blob waits for it. */
  static final int BEHIND_MAX = 4;

  private final String blobId;
  private final OptionalInt chunks;
  private final Plan plan;
  private final Function<Member, CopyWriter> opener;
  private final Stragglers stragglers;
  private final List<Member> spares;
  private final List<Copy> copies = new ArrayList<>();
  private final List<Piece> unsettled = new ArrayList<>();
  private final List<Throwable> causes = new ArrayList<>();

  /** Actions to run after the lock is released: calls, and completions of stages. */
  private final Deque<Runnable> effects = new ArrayDeque<>();

  /** All pieces so far, while they can still be replayed to a replacement node. */
  private @Nullable List<Piece> replay = new ArrayList<>();

  private @Nullable Piece ending;
  private int appended;
  private @Nullable StoreException failure;

  /** One replica; guarded by the blob. */
  private static final class Copy {
    private final Member member;
    private final CopyWriter writer;
    private final Stragglers.Patience patience;
    private final Deque<Piece> waiting = new ArrayDeque<>();
    private boolean sending;
    private boolean dropped;
    private boolean abandoned;

    private Copy(Member member, CopyWriter writer, Stragglers.Patience patience) {
      this.patience = patience;
      this.member = member;
      this.writer = writer;
    }

    private void stop() {
      dropped = true;
      waiting.clear();
      patience.end();
    }

    private Member member() {
      return member;
    }
  }

  /**
   * @param chunks their number, if known
   * @param targets the nodes to write to
   * @param spares possible replacements
   */
  ReplicatedBlob(
      String blobId,
      OptionalInt chunks,
      Plan plan,
      List<Member> targets,
      List<Member> spares,
      Function<Member, CopyWriter> opener,
      Stragglers stragglers) {
    this.stragglers = stragglers;
    this.blobId = blobId;
    this.chunks = chunks;
    this.plan = plan;
    this.opener = opener;
    this.spares = new ArrayList<>(spares);
    targets.forEach(this::open);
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
    Piece piece;
    synchronized (this) {
      int number = appended++;
      boolean last = chunks.isPresent() && chunks.getAsInt() == appended;
      piece = new Piece(number, bytes, length, last, reuse);
      if (number > 0 && replay != null) {
        replay.forEach(Piece::release);
        replay = null;
      }
      add(piece);
    }
    carryOut();
    return piece.done;
  }

  @Override
  public CompletionStage<Void> finish() {
    Piece piece;
    synchronized (this) {
      piece = ending == null ? Piece.end(appended) : ending;
      if (ending == null) {
        add(piece);
      }
    }
    carryOut();
    return piece.done;
  }

  @Override
  public void abandon() {
    synchronized (this) {
      failAll(new StoreException(Failure.UNAVAILABLE));
    }
    carryOut();
  }

  private void add(Piece piece) {
    var failed = failure;
    if (failed != null) {
      effects.add(() -> piece.done.completeExceptionally(failed));
      return;
    }
    if (piece.last) {
      ending = piece;
    }
    if (replay != null) {
      replay.add(piece);
    }
    unsettled.add(piece);
    for (var copy : copies) {
      if (!copy.dropped) {
        queue(copy, piece);
      }
    }
  }

  private void queue(Copy copy, Piece piece) {
    piece.copies++;
    copy.waiting.add(piece);
    send(copy);
  }

  private void send(Copy copy) {
    var piece = copy.waiting.peek();
    if (piece != null && !copy.sending) {
      copy.sending = true;
      effects.add(
          () ->
              piece
                  .sendTo(copy.writer)
                  .whenComplete((nothing, failed) -> answered(copy, piece, failed)));
    }
  }

  private void answered(Copy copy, Piece piece, @Nullable Throwable failed) {
    synchronized (this) {
      copy.sending = false;
      if (copy.abandoned) {
        effects.add(copy.writer::abandon);
      } else if (failed != null) {
        failed(copy, piece, StageFailure.cause(failed));
      } else if (!copy.dropped) {
        copy.waiting.poll();
        piece.acks.add(copy.member);
        if (replay == null || piece.last) {
          piece.release();
        }
        copy.patience.end();
        send(copy);
      }
      settle();
    }
    carryOut();
  }

  /** Acknowledges the pieces that a quorum has confirmed, unless a replica is to catch up. */
  private void settle() {
    for (var pieces = unsettled.iterator(); pieces.hasNext(); ) {
      var piece = pieces.next();
      if (enough(piece.acks) && !awaitsStraggler(piece)) {
        pieces.remove();
        effects.add(() -> piece.done.complete(null));
      }
    }
  }

  /**
   * Begins to wait for the replicas that are too far behind a piece, or drops them. The last piece
   * waits only for a node with a backlog, which would otherwise grow with each new blob.
   */
  private boolean awaitsStraggler(Piece piece) {
    boolean awaits = false;
    for (var copy : copies) {
      var oldest = copy.waiting.peek();
      boolean behind =
          oldest != null
              && (piece.last
                  ? copy.writer.backlogged()
                  : piece.number - oldest.number >= BEHIND_MAX);
      if (behind && copy.patience.await(() -> tooLate(copy))) {
        awaits = true;
      } else if (behind && !piece.last) {
        dropSlow(copy);
      }
    }
    return awaits;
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

  private void failed(Copy copy, Piece piece, Throwable cause) {
    if (copy.dropped) {
      return;
    }
    LOG.debug(
        "blob {}: replica on node {} failed: {}", blobId, copy.member.nodeId(), Reason.of(cause));
    causes.add(cause);
    copy.stop();
    if (!piece.last) {
      // The last piece may have been carried out all the same, and a surplus replica does no harm.
      abandon(copy);
    }
    if (replay != null && !spares.isEmpty()) {
      replace(copy.member, replay);
    }
    boolean ended = ending != null && enough(ending.acks);
    if (!ended && !enough(copies.stream().filter(one -> !one.dropped).map(Copy::member).toList())) {
      failAll(ReplicaFailures.error(causes));
    }
  }

  private void replace(Member gone, List<Piece> pieces) {
    var others = copies.stream().filter(one -> !one.dropped).map(Copy::member).toList();
    var spare = Placement.standIn(spares, gone, others);
    spares.remove(spare);
    var copy = open(spare);
    pieces.forEach(piece -> queue(copy, piece));
  }

  private void drop(Copy copy) {
    copy.stop();
    abandon(copy);
  }

  private void abandon(Copy copy) {
    if (!copy.abandoned) {
      copy.abandoned = true;
      if (!copy.sending) {
        effects.add(copy.writer::abandon);
      }
    }
  }

  private void failAll(StoreException reason) {
    if (failure == null) {
      failure = reason;
    }
    for (var piece : unsettled) {
      effects.add(() -> piece.done.completeExceptionally(reason));
    }
    unsettled.clear();
    copies.forEach(this::drop);
    replay = null;
  }

  private boolean enoughWithout(Copy left) {
    return enough(
        copies.stream().filter(one -> !one.dropped && one != left).map(Copy::member).toList());
  }

  private boolean enough(List<Member> members) {
    return members.size() >= plan.acks()
        && members.stream().map(Member::zone).distinct().count() >= plan.ackZones();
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
