package coffer.node.storage.write;

import coffer.node.storage.piece.PieceStep;
import coffer.node.storage.piece.PieceWriter;
import coffer.node.storage.piece.PlacedPiece;
import coffer.node.storage.quorum.WriteEvent;
import coffer.stage.StageFailure;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The steps on their way to one piece. It keeps them in order, sends ahead as far as the node takes
 * them, and turns the answers into events. Only its writer's serial executor uses it.
 */
final class PieceSender {
  final PlacedPiece piece;
  final PieceWriter writer;
  final Stragglers.Patience patience;

  private final int position;
  private final Executor serial;
  private final Consumer<WriteEvent> events;
  private final Deque<StepCall> queued = new ArrayDeque<>();
  private final Deque<StepCall> unanswered = new ArrayDeque<>();
  private int cells;
  private boolean deleted;

  /** One step, from when it is queued until its answer is reported. */
  private static final class StepCall {
    final int cellsBefore;
    final PieceStep step;
    boolean answered;
    @Nullable Throwable failure;

    StepCall(int cellsBefore, PieceStep step) {
      this.cellsBefore = cellsBefore;
      this.step = step;
    }

    int bytesBefore(int stripe) {
      return cellsBefore < stripe ? step.bytes() : 0;
    }
  }

  /**
   * @param position by which events name the piece
   */
  PieceSender(
      int position,
      PlacedPiece piece,
      PieceWriter writer,
      Stragglers.Patience patience,
      Executor serial,
      Consumer<WriteEvent> events) {
    this.position = position;
    this.piece = piece;
    this.writer = writer;
    this.patience = patience;
    this.serial = serial;
    this.events = events;
  }

  /**
   * Sends a step after the earlier ones, unless it is empty. It is a reader of the cell until the
   * node has that.
   */
  void add(PieceStep step) {
    if (!deleted && (step.cell().isPresent() || step.last())) {
      queued.add(new StepCall(cells, step.share()));
      cells += step.cell().isPresent() ? 1 : 0;
      send();
    }
  }

  private void send() {
    while (!queued.isEmpty() && (unanswered.isEmpty() || writer.takesMore())) {
      if (unanswered.isEmpty()) {
        patience.called();
      }
      var call = queued.remove();
      unanswered.add(call);
      StageFailure.attempt(() -> writer.write(call.cellsBefore, call.step))
          .whenComplete((_, failed) -> serial.execute(() -> answered(call, failed)));
    }
  }

  /** Answers that arrive together may be seen in any order, so each waits for the earlier ones. */
  private void answered(StepCall call, @Nullable Throwable failed) {
    call.answered = true;
    call.failure = failed;
    while (!unanswered.isEmpty() && unanswered.element().answered) {
      report(unanswered.remove());
    }
  }

  private void report(StepCall call) {
    patience.answered();
    if (deleted && unanswered.isEmpty()) {
      writer.abandon();
    }
    var step = call.step;
    if (call.failure != null) {
      // The cell is not released, since a call that has timed out may still read it.
      var cause = StageFailure.cause(call.failure);
      events.accept(new WriteEvent.CallFailed(position, cause, step.last()));
    } else {
      step.release();
      send();
      int confirmed = call.cellsBefore + (step.cell().isPresent() ? 1 : 0);
      events.accept(new WriteEvent.Confirmed(position, confirmed, step.last()));
    }
  }

  /** Deletes the piece once its calls have ended, since a late one could begin it again. */
  void delete() {
    if (!deleted) {
      deleted = true;
      queued.forEach(call -> call.step.release());
      queued.clear();
      patience.end();
      if (unanswered.isEmpty()) {
        writer.abandon();
      }
    }
  }

  /** Whether it has ever been given a cell. */
  boolean hasBegun() {
    return cells > 0;
  }

  /** Whether the piece is wanted and waits for an answer. */
  boolean isSending() {
    return !deleted && !unanswered.isEmpty();
  }

  /** The memory that it holds of the first stripes. */
  long bytesBefore(int stripe) {
    long bytes = 0;
    for (var call : unanswered) {
      bytes += call.bytesBefore(stripe);
    }
    for (var call : queued) {
      bytes += call.bytesBefore(stripe);
    }
    return bytes;
  }
}
