package coffer.node.index.log.raft;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;

/**
 * The timeouts of a replica that waits longer for its followers than they wait for it. Ratis 3.3
 * has one setting for both, so a leader would step down after a pause that its followers have
 * {@linkplain PausedLeader waited out}. No read or write depends on when a leader steps down.
 */
record LeaderTimeouts(DivisionProperties usual, DivisionInfo role) implements DivisionProperties {
  private static final TimeDuration AS_LEADER =
      TimeDuration.valueOf(PausedLeader.PAUSE_MAX.toMillis(), TimeUnit.MILLISECONDS);

  /** Gives a replica these timeouts, unless it has them. */
  static void install(RaftServer.Division division) {
    if (division.properties() instanceof LeaderTimeouts) {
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
    return role.isLeader() ? AS_LEADER : usual.maxRpcTimeout();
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
