package coffer.node.index.log.raft;

import coffer.node.index.log.LogPeer;
import coffer.node.index.log.ReplicatedLog;
import coffer.stage.Reason;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The transfer of leadership to another voter, which avoids the gap until an election. */
public final class LeadershipTransfer {
  private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfer.class);

  /** Longest silence of a voter that leadership is transferred to. */
  private static final Duration SILENCE_MAX = Duration.ofSeconds(3);

  /** Limit for each attempt, since the log accepts no entries during a transfer. */
  private static final Duration EACH_MAX = Duration.ofMillis(1500);

  private static final int HEIRS_MAX = 2;

  private LeadershipTransfer() {}

  /**
   * Transfers leadership to the voter heard from most recently, and to another one if that fails;
   * does nothing when this replica does not lead or has no peers. Blocks for at most three seconds.
   *
   * @param group the group's name, for the log
   * @param self the Raft peer id of this replica
   */
  public static void of(String group, ReplicatedLog log, String self) throws InterruptedException {
    if (!log.leadership().leader()) {
      return;
    }
    var silences = log.silences();
    var heirs =
        log.members().voters().stream()
            .map(LogPeer::id)
            .filter(id -> !id.equals(self))
            .filter(id -> silence(silences, id).compareTo(SILENCE_MAX) < 0)
            .sorted(Comparator.comparing(id -> silence(silences, id)))
            .limit(HEIRS_MAX)
            .toList();
    for (var heir : heirs) {
      try {
        log.transferLeadership(heir)
            .toCompletableFuture()
            .get(EACH_MAX.toMillis(), TimeUnit.MILLISECONDS);
        return;
      } catch (ExecutionException | TimeoutException failed) {
        LOG.warn("cannot transfer leadership of {} to {} yet: {}", group, heir, Reason.of(failed));
        if (!log.leadership().leader()) {
          return;
        }
      }
    }
  }

  private static Duration silence(Map<String, Duration> silences, String id) {
    return silences.getOrDefault(id, SILENCE_MAX);
  }
}
