package coffer.node.index.log.raft;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * Makes a candidate a follower again after its election has failed, so that it stands in another.
 *
 * <p>Ratis 3.3 ends an election when it cannot write the new term, as on a full or failing disk,
 * and leaves the replica a candidate without a timer. If the other voters have fewer entries, or
 * have failed in the same way, the group stays without a leader even after the disk has recovered.
 * There is one of these for each group.
 */
final class FailedElection {
  private static final Field ELECTION = RatisInternals.field("RoleInfo", "leaderElection");
  private static final Field STATE = RatisInternals.field("LeaderElection", "lifeCycle");
  private static final Method FOLLOW =
      RatisInternals.method(
          "RaftServerImpl",
          "changeToFollowerAndPersistMetadata",
          long.class,
          boolean.class,
          Object.class);

  private final AtomicBoolean busy = new AtomicBoolean();

  /** Never blocks. Ratis holds the division's lock while it writes a term, which can take long. */
  void check(RaftServer.Division division) {
    if (isStuck(division) && busy.compareAndSet(false, true)) {
      Thread.startVirtualThread(
          () -> {
            try {
              follow(division);
            } finally {
              busy.set(false);
            }
          });
    }
  }

  /** The term stays the same, so nothing is written. */
  private static void follow(RaftServer.Division division) {
    synchronized (division) {
      if (isStuck(division)) {
        long term = division.getInfo().getCurrentTerm();
        RatisInternals.call(FOLLOW, division, term, false, "its election has failed");
      }
    }
  }

  private static boolean isStuck(RaftServer.Division division) {
    if (!division.getInfo().isCandidate() || !division.getInfo().isAlive()) {
      return false;
    }
    var role = RatisInternals.role(division);
    var election = ((AtomicReference<?>) RatisInternals.get(ELECTION, role)).get();
    return election == null
        || ((LifeCycle) RatisInternals.get(STATE, election)).getCurrentState().isClosingOrClosed();
  }
}
