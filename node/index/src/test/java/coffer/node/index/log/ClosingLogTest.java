package coffer.node.index.log;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClosingLogTest {
  @Test
  void stopEndsAlthoughTheCacheIsToBeEvictedAtThatMoment(@TempDir Path folder) throws Exception {
    var cluster =
        new TestCluster(
            folder,
            settings ->
                RaftServerConfigKeys.Log.setSegmentCacheSizeMax(settings, SizeInBytes.valueOf(1)));
    var member = cluster.formed("a").getFirst();
    member.propose("cached");
    var server = member.disk().server();
    var log = server.getDivision(server.getGroupIds().iterator().next()).getRaftLog();
    var eviction = (AwaitToRun) LogDisk.field(log, "cacheEviction").get(log);
    var field = RaftLogBase.class.getDeclaredField("lock");
    field.setAccessible(true);
    var lock = (ReentrantReadWriteLock) field.get(log);

    // The lock is fair, so the stop gets it first, and the eviction has to wait for the stop.
    var stop = Thread.ofPlatform().daemon().unstarted(member::stop);
    lock.readLock().lock();
    try {
      stop.start();
      TestCluster.await("the stop to wait for the lock", lock::hasQueuedThreads);
      eviction.signal();
      Thread.sleep(200);
    } finally {
      lock.readLock().unlock();
    }
    assertTrue(stop.join(Duration.ofSeconds(20)), "the stop hangs");
  }
}
