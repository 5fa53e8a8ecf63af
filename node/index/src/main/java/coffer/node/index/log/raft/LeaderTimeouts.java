package coffer.node.index.log.raft;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;

/**
 * The timeouts of a replica, for which Ratis 3.3 has only one fixed setting. No read or write
 * depends on them.
 *
 * <p>A leader waits longer for its followers than they wait for it. Otherwise it would step down
 * after a pause that they have {@linkplain PausedLeader waited out}.
 *
 * <p>The rounds of an election get longer while it fails. Otherwise voters with slow disks or busy
 * processors would never answer in time.
 */
final class LeaderTimeouts implements DivisionProperties {
  private static final long ROUND_MAX_MS = 4_000;
  private static final TimeDuration AS_LEADER =
      TimeDuration.valueOf(PausedLeader.PAUSE_MAX.toMillis(), TimeUnit.MILLISECONDS);

  private final DivisionProperties usual;
  private final DivisionInfo role;
  private volatile long leaderKnownAt = System.nanoTime();

  private LeaderTimeouts(DivisionProperties usual, DivisionInfo role) {
    this.usual = usual;
    this.role = role;
  }

  /** Gives a replica these timeouts, or keeps them current. Call it several times a second. */
  static void update(RaftServer.Division division) {
    if (division.properties() instanceof LeaderTimeouts timeouts) {
      if (timeouts.role.getLeaderId() != null) {
        timeouts.leaderKnownAt = System.nanoTime();
      }
      return;
    }
    try {
      var field = division.getClass().getDeclaredField("divisionProperties");
      field.setAccessible(true);
      field.set(division, new LeaderTimeouts(division.properties(), division.getInfo()));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("unsupported version of Ratis", e);
    }
  }

  @Override
  public TimeDuration maxRpcTimeout() {
    if (role.isLeader()) {
      return AS_LEADER;
    }
    long leaderlessMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - leaderKnownAt);
    long roundMs = Math.max(usual.maxRpcTimeoutMs(), Math.min(leaderlessMs / 2, ROUND_MAX_MS));
    return TimeDuration.valueOf(roundMs, TimeUnit.MILLISECONDS);
  }

  @Override
  public TimeDuration minRpcTimeout() {
    return usual.minRpcTimeout();
  }

  @Override
  public TimeDuration rpcSleepTime() {
    return usual.rpcSleepTime();
  }

  @Override
  public TimeDuration rpcSlownessTimeout() {
    return usual.rpcSlownessTimeout();
  }
}
