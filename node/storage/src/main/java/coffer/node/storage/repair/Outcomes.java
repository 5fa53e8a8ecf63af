package coffer.node.storage.repair;

import coffer.node.peer.placement.PieceId;
import coffer.node.runtime.Count;
import coffer.node.storage.rebuild.Rebuilder;
import coffer.node.storage.rebuild.WrongRebuildException;
import coffer.node.storage.repair.Tasks.Task;
import coffer.stage.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** What follows from the end of a task: counts, a line in the log, another attempt. */
final class Outcomes {
  private static final Logger LOG = LoggerFactory.getLogger(Outcomes.class);
  private static final Duration LOST_AGAIN = Duration.ofMinutes(1);
  private static final Duration LOG_PAUSE = Duration.ofSeconds(10);

  private final Shortfall shortfall;
  private final ComparisonSchedule schedule;
  private final InstantSource clock;
  private final Consumer<String> built;

  /** The blobs that were logged as lost. Each retry finds that again, for each of their pieces. */
  private final SequencedSet<String> loggedAsLost = new LinkedHashSet<>();

  private String lastWhy = "";
  private Instant quietUntil = Instant.MIN;

  /**
   * @param schedule is asked for a comparison when a piece could not be built
   * @param built receives the pieces that were
   */
  Outcomes(
      Shortfall shortfall,
      ComparisonSchedule schedule,
      InstantSource clock,
      Consumer<String> built) {
    this.shortfall = shortfall;
    this.schedule = schedule;
    this.clock = clock;
    this.built = built;
  }

  void ended(Task task, PieceId piece, Rebuilder.Outcome outcome) {
    switch (outcome) {
      case Rebuilder.Built(long bytes) -> built(piece, bytes);
      case Rebuilder.Failed(var cause, boolean beyondRepair) -> {
        if (beyondRepair && task.allAnswered()) {
          lost(piece, piece.equals(task.job().pieces().getFirst()));
          // Only a comparison sees that its object was deleted, which is what ends the alert.
          schedule.soon();
        } else {
          later(
              piece,
              Reason.of(cause),
              cause instanceof WrongRebuildException ? Level.ERROR : Level.INFO);
        }
      }
    }
  }

  void built(PieceId piece, long bytes) {
    LOG.debug("built piece {}", piece.text());
    synchronized (this) {
      loggedAsLost.remove(piece.blobId());
    }
    built.accept(piece.text());
    shortfall.copied(piece.text(), bytes);
  }

  /** Counts the pieces of a task that nothing was found for. */
  void sourceless(Task task) {
    for (var piece : task.sourceless()) {
      if (task.allAnswered()) {
        lost(piece, piece.equals(task.sourceless().getFirst()));
      } else {
        later(piece, "a node did not answer", Level.INFO);
      }
    }
  }

  /** Counts a reported piece until a comparison takes it over. */
  void waiting(PieceId piece) {
    shortfall.failed(piece.text(), false);
    schedule.soon();
  }

  /**
   * Counts a piece for which the nodes have too few sources. Its blob is lost, or was deleted just
   * now, and the next comparison shows which.
   *
   * @param first whether this is the first such piece of its blob. Only that one is counted, so
   *     that a blob counts as lost once
   */
  private void lost(PieceId piece, boolean first) {
    if (!first) {
      shortfall.passed(piece.text());
    } else if (shortfall.failed(piece.text(), true) && isNewlyLost(piece.blobId())) {
      LOG.warn("no node has a complete replica of blob {}, or enough shards", piece.blobId());
    }
    schedule.within(LOST_AGAIN);
  }

  private synchronized boolean isNewlyLost(String blobId) {
    boolean added = loggedAsLost.add(blobId);
    if (loggedAsLost.size() > Shortfall.NAMED_MAX) {
      loggedAsLost.removeFirst();
    }
    return added;
  }

  private void later(PieceId piece, String why, Level level) {
    shortfall.failed(piece.text(), false);
    if (isNews(why)) {
      LOG.atLevel(level).log("cannot copy blob {} yet: {}", piece.text(), why);
    }
    schedule.soon();
  }

  /**
   * Whether to log a failure: its reason must differ from the last one logged, and some time must
   * have passed. A full disk fails thousands of blobs, and reasons that name the blob would all
   * differ.
   */
  private synchronized boolean isNews(String why) {
    var now = clock.instant();
    if (why.equals(lastWhy) || now.isBefore(quietUntil)) {
      return false;
    }
    lastWhy = why;
    quietUntil = now.plus(LOG_PAUSE);
    return true;
  }

  /** Counts pieces whose work has failed as a whole. */
  void failed(List<String> pieceIds, RuntimeException failure) {
    LOG.warn("cannot build {}: {}", Count.of(pieceIds.size(), "piece"), Reason.of(failure));
    pieceIds.forEach(pieceId -> shortfall.failed(pieceId, false));
    schedule.again();
  }

  /** Requests a comparison, which makes up for a report that did not fit into the queue. */
  void dropped() {
    schedule.again();
  }
}
