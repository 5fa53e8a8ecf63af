package coffer.node.storage.coded;

import coffer.node.peer.Member;
import coffer.node.storage.ShardSums;
import coffer.node.storage.SharedArray;
import coffer.node.storage.replica.PieceWriter;
import coffer.node.storage.replica.Stragglers;
import coffer.stage.StageFailure;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The cells on their way to one shard. Used in the turns of its blob. */
final class ShardLane {
  final Member node;
  final Stragglers.Patience patience;
  final PieceWriter writer;
  private final Turns turns;
  private final Consumer<ShardLane> answered;
  private final Deque<Step> waiting = new ArrayDeque<>();
  private int unanswered;
  private int cellsSent;
  private boolean dropped;
  private boolean abandoned;
  private int cells;
  private boolean flushed;
  private @Nullable Throwable failure;

  /** A cell, the end of the shard, or both. */
  record Step(Optional<SharedArray> cell, Optional<ShardSums> end) {
    void release() {
      cell.ifPresent(SharedArray::release);
    }
  }

  /**
   * @param answered runs after each answer
   */
  ShardLane(
      Member node,
      PieceWriter writer,
      Stragglers.Patience patience,
      Turns turns,
      Consumer<ShardLane> answered) {
    this.node = node;
    this.writer = writer;
    this.patience = patience;
    this.turns = turns;
    this.answered = answered;
  }

  /** Number of cells that the node has confirmed. */
  int cells() {
    return cells;
  }

  boolean isFlushed() {
    return flushed;
  }

  boolean isSending() {
    return unanswered > 0;
  }

  /** Whether the shard is begun and unfinished, and no call to its node is in progress. */
  boolean waitsForClient() {
    return cells > 0 && !flushed && !isSending();
  }

  boolean isLive() {
    return !dropped;
  }

  Optional<Throwable> failure() {
    return Optional.ofNullable(failure);
  }

  /** Sends the step after the earlier ones, and releases its cell. */
  void add(Step step) {
    if (dropped) {
      step.release();
    } else {
      waiting.add(step);
      send();
    }
  }

  private void send() {
    while (!waiting.isEmpty() && (!isSending() || writer.takesMore())) {
      if (unanswered++ == 0) {
        patience.called();
      }
      var step = waiting.remove();
      Turns.attempt(() -> call(step))
          .whenComplete((nothing, failed) -> turns.run(() -> answered(step, failed)));
    }
  }

  private CompletionStage<Void> call(Step step) {
    if (step.cell.isEmpty()) {
      return writer.finish(cellsSent, step.end.orElseThrow());
    }
    var cell = step.cell.get();
    int number = cellsSent++;
    return step.end.isPresent()
        ? writer.writeLast(number, cell.bytes, cell.length, step.end.get())
        : writer.write(number, cell.bytes, cell.length, false);
  }

  /** Answers that come together may be seen in any order. */
  private void answered(Step step, @Nullable Throwable failed) {
    unanswered--;
    patience.answered();
    if (failed == null) {
      step.release();
    }
    if (abandoned) {
      deleteIfIdle();
      return;
    }
    if (failed == null) {
      cells += step.cell.isPresent() ? 1 : 0;
      flushed |= step.end.isPresent();
      send();
    } else {
      failure = StageFailure.cause(failed);
      stop();
      // The end may have been carried out all the same, and then the shard is sound.
      if (step.end.isEmpty()) {
        abandon();
      }
    }
    answered.accept(this);
  }

  private void stop() {
    dropped = true;
    waiting.forEach(Step::release);
    waiting.clear();
    patience.end();
  }

  /** Deletes the shard, after the calls in progress. */
  void abandon() {
    stop();
    if (!abandoned) {
      abandoned = true;
      deleteIfIdle();
    }
  }

  private void deleteIfIdle() {
    if (!isSending()) {
      writer.abandon();
    }
  }
}
