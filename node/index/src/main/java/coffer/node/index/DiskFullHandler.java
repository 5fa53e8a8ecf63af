package coffer.node.index;

import coffer.node.index.log.ReplicatedLog;
import coffer.node.index.log.raft.LeadershipTransfer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The response to a full disk. While it lasts, this node hands leadership over, since a leader
 * without room refuses every write of its group. A log that ran into the full disk stays stopped;
 * once there is room again, the node restarts. A leader stays if too many voters are full to elect
 * another, so that reads go on.
 */
final class DiskFullHandler {
  private static final Logger LOG = LoggerFactory.getLogger(DiskFullHandler.class);

  /** The time between two calls of {@link #check}. */
  static final Duration PAUSE = Duration.ofSeconds(1);

  /** If every disk is full, leadership would otherwise move in circles. */
  private static final Duration HAND_OVER_PAUSE = Duration.ofMinutes(1);

  /**
   * Minimum uptime before a restart, so that a disk that fills at each start causes no restart
   * loop.
   */
  private static final Duration RESTART_AFTER = Duration.ofSeconds(10);

  private final Map<String, ? extends ReplicatedLog> logs;
  private final String self;
  private final IndexNode.Room room;
  private final Predicate<String> canElect;
  private final LongSupplier nanoTime;
  private final long started;
  private final Map<String, Long> handedOver = new HashMap<>();
  private boolean restarting;

  /**
   * @param self the Raft peer id of this node
   * @param canElect whether the group of a name has enough voters with room for an election
   */
  DiskFullHandler(
      Map<String, ? extends ReplicatedLog> logs,
      String self,
      IndexNode.Room room,
      Predicate<String> canElect,
      LongSupplier nanoTime) {
    this.canElect = canElect;
    this.logs = logs;
    this.self = self;
    this.room = room;
    this.nanoTime = nanoTime;
    this.started = nanoTime.getAsLong();
  }

  /** Runs one check. */
  void check() throws InterruptedException {
    if (!room.forChanges().getAsBoolean()) {
      for (var log : logs.entrySet()) {
        transferLeadership(log.getKey(), log.getValue());
      }
    } else if (!restarting
        && since(started, RESTART_AFTER)
        && logs.values().stream().anyMatch(ReplicatedLog::stoppedByFullDisk)) {
      restarting = true;
      LOG.warn(
          "the disk has free space again; restarting the node, whose log stopped when it was full");
      room.restart().run();
    }
  }

  private void transferLeadership(String group, ReplicatedLog log) throws InterruptedException {
    var last = handedOver.get(group);
    if (log.leadership().leader()
        && canElect.test(group)
        && (last == null || since(last, HAND_OVER_PAUSE))) {
      LOG.warn("the disk is full; transferring leadership of {}", group);
      handedOver.put(group, nanoTime.getAsLong());
      LeadershipTransfer.of(group, log, self);
    }
  }

  private boolean since(long moment, Duration duration) {
    return nanoTime.getAsLong() - moment >= duration.toNanos();
  }
}
