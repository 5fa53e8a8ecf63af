package coffer.node.peer.level;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * The cluster's feature level as this node's rows have it. Answers come from memory; rows that are
 * behind only make a feature come later. Safe for use by several threads.
 */
public final class ClusterLevel {
  private volatile Levels levels = Levels.NONE;
  private volatile int usable = levels.usable();
  private CompletableFuture<Boolean> ownReached = new CompletableFuture<>();

  /** That of a node without peers, which has all that its release has. */
  public static ClusterLevel standalone() {
    var level = new ClusterLevel();
    level.become(new Levels(FeatureLevel.OWN.number(), Map.of()));
    return level;
  }

  /**
   * Follows the rows.
   *
   * @param stored {@link Levels#among} the present members
   */
  public synchronized void become(Levels stored) {
    levels = stored;
    usable = stored.usable();
    if (reached(FeatureLevel.OWN)) {
      // Not on the thread that applies the log.
      ownReached.completeAsync(() -> true);
    } else if (ownReached.isDone()) {
      ownReached = new CompletableFuture<>();
    }
  }

  public Levels levels() {
    return levels;
  }

  /** Whether all members, those that are down too, have what the level stands for. */
  public boolean reached(FeatureLevel level) {
    return usable >= level.number();
  }

  /** Completes with whether this release's level is reached within the time. */
  public synchronized CompletionStage<Boolean> ownReachedWithin(Duration limit) {
    return ownReached.copy().completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS);
  }
}
