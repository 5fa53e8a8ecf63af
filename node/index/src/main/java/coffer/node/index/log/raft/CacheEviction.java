package coffer.node.index.log.raft;

import java.io.IOException;
import java.lang.reflect.Field;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.util.AwaitToRun;

/**
 * A workaround for a deadlock in Ratis 3.3.0. A log that closes holds its lock while it waits for
 * the thread that evicts its cache, and that thread may be waiting for the same lock. Each new term
 * wakes the thread, so a stop right after a change of the leader could hang for good.
 */
final class CacheEviction {
  private static final Field THREAD = RatisInternals.field(SegmentedRaftLog.class, "cacheEviction");

  private CacheEviction() {}

  /** Ends that thread of a group whose log is about to close. Blocks. */
  static void stop(RaftServer server, RaftGroupId group) throws IOException {
    try {
      ((AwaitToRun) RatisInternals.get(THREAD, server.getDivision(group).getRaftLog())).close();
    } catch (GroupMismatchException removed) {
      // The server forgets a group before it closes it, so its remover has to call this first.
    }
  }
}
