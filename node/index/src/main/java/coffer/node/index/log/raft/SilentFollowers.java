package coffer.node.index.log.raft;

import coffer.node.runtime.clock.ConditionTimer;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Replaces the connections to followers that have long been silent. While packets are dropped, TCP
 * doubles its pauses up to two minutes, and Ratis keeps the connection. A follower would so stay
 * behind, and refuse requests, long after the network has recovered. For one thread.
 */
final class SilentFollowers {
  private static final Duration RECONNECT_AFTER = Duration.ofSeconds(8);

  /** Long enough for the handshake of a follower that is short of CPU time. */
  private static final Duration REPEAT_AFTER = Duration.ofSeconds(30);

  private final PeerAddresses addresses;
  private final Duration tick;
  private final Map<String, ConditionTimer> timers = new HashMap<>();

  /**
   * @param tick the pause between the calls of {@link #check}
   */
  SilentFollowers(PeerAddresses addresses, Duration tick) {
    this.addresses = addresses;
    this.tick = tick;
  }

  void check(Collection<RatisLog> logs) {
    // The groups share a connection, so an answer in any of them shows that it works.
    var silent = new HashMap<String, Boolean>();
    for (var log : logs) {
      log.silences()
          .forEach(
              (peer, silence) ->
                  silent.merge(
                      peer, silence.compareTo(PausedLeader.PAUSE_MAX) > 0, Boolean::logicalAnd));
    }
    silent.values().removeIf(isSilent -> !isSilent);
    timers.keySet().retainAll(silent.keySet());
    for (var peer : silent.keySet()) {
      if (timers.computeIfAbsent(peer, _ -> timer(RECONNECT_AFTER)).hasLasted(true)) {
        timers.put(peer, timer(REPEAT_AFTER));
        addresses.reconnect(peer);
      }
    }
  }

  private ConditionTimer timer(Duration limit) {
    return new ConditionTimer(System::nanoTime, tick, limit);
  }
}
