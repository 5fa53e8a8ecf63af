package coffer.node.index.log.raft;

import coffer.durable.DurableFile;
import coffer.node.index.log.CatchUp;
import coffer.node.index.log.file.SegmentFile;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;

/**
 * The deletion of a replica's log files on demand. Ratis 3.3 closes a segment only when it is full
 * or the term changes, and never purges the last entries, so a quiet group would keep them for
 * ever. This takes the steps that Ratis takes after it has installed a snapshot, which are private.
 */
record LogErasure(RaftServer.Division division, CatchUp catchUp) {
  /** As {@link coffer.node.index.log.ReplicatedLog#closeSegment}. */
  long closeSegment() throws IOException {
    var log = log();
    try (var _ = log.writeLock()) {
      var cache = field(log, "cache");
      var writer = field(log, "fileLogWorker");
      var open = method(cache, "getOpenSegment").invoke(cache);
      if (open != null && (boolean) method(open, "hasEntries").invoke(open)) {
        var close = method(writer, "closeLogSegment", open.getClass());
        var roll = method(cache, "rollOpenSegment", boolean.class);
        close.invoke(writer, open);
        roll.invoke(cache, false);
      }
      return log.getNextIndex() - 1;
    } catch (ReflectiveOperationException e) {
      throw new IOException("cannot close the segment of Ratis's log", e);
    }
  }

  /** As {@link coffer.node.index.log.ReplicatedLog#erase}. */
  boolean erase(long index) throws IOException {
    var log = log();
    // Once a later entry is flushed, the closed segment has its final name.
    if (Math.min(division.getInfo().getLastAppliedIndex(), log.getFlushIndex()) <= index) {
      return false;
    }
    catchUp.beforePurge(index);
    try {
      method(log, "purgeImpl", long.class).invoke(log, index);
    } catch (ReflectiveOperationException e) {
      throw new IOException("cannot purge Ratis's log", e);
    }
    var folder = division.getRaftStorage().getStorageDir().getCurrentDir().toPath();
    if (SegmentFile.named(folder).stream().anyMatch(file -> !file.open() && file.last() <= index)) {
      return false;
    }
    DurableFile.forceFolder(folder);
    return true;
  }

  /** As {@link coffer.node.index.log.ReplicatedLog#followersHave}. */
  boolean followersHave(long index) {
    var matched = division.getInfo().getFollowerMatchIndices();
    return matched == null || Arrays.stream(matched).allMatch(last -> last >= index);
  }

  private SegmentedRaftLog log() throws IOException {
    if (division.getRaftLog() instanceof SegmentedRaftLog log && log.isOpened()) {
      return log;
    }
    throw new IOException("the log is closed");
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    var field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }

  private static Method method(Object owner, String name, Class<?>... parameters)
      throws NoSuchMethodException {
    var method = owner.getClass().getDeclaredMethod(name, parameters);
    method.setAccessible(true);
    return method;
  }
}
