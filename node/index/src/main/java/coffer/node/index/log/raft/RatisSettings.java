package coffer.node.index.log.raft;

import coffer.node.index.log.RaftTransport;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** The configuration of Ratis. Appends are acknowledged only after their fsync. */
public final class RatisSettings {
  /** Number of entries between two snapshots; a restart replays at most about this many. */
  public static final long SNAPSHOT_ENTRIES = 20_000;

  /** The same in bytes, since the sizes of entries differ by five orders of magnitude. */
  public static final long SNAPSHOT_BYTES = 128L << 20;

  /** Number of entries kept before a snapshot, for followers that lag. */
  public static final long PRESERVED_ENTRIES = 2_000;

  private RatisSettings() {}

  static RaftProperties properties(Path directory, RaftTransport transport) {
    var properties = new RaftProperties();
    // Both default to the temporary folder.
    RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
    RaftServerConfigKeys.setRemovedGroupsDir(properties, directory.resolve("removed").toFile());
    // A full disk must not prevent the node from starting and serving reads.
    RaftServerConfigKeys.setStorageFreeSpaceMin(properties, SizeInBytes.ONE_KB);
    // A process suspended for a minute must continue afterwards; by default the server closes for
    // good.
    RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(365, TimeUnit.DAYS));

    // The default of 1 ms delays each append to a follower.
    Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
    Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf("4MB"));
    // Direct memory of each group; must exceed the appender's limit by 8 bytes.
    Log.setWriteBufferSize(properties, SizeInBytes.valueOf("4160KB"));
    // One fsync per entry instead of two; in return, the commit index is known later after a
    // restart.
    Log.setLogMetadataEnabled(properties, false);
    // Could acknowledge entries that a failed fsync did not write.
    Log.setAsyncFlushEnabled(properties, false);
    Log.setUnsafeFlushEnabled(properties, false);
    // Would take a batch for a repetition of a queued one that begins with the same entry, and
    // acknowledge all of it, even if it is longer.
    Log.setAppendEntriesComposeEnabled(properties, false);
    Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("16MB"));
    Log.setPreallocatedSize(properties, SizeInBytes.valueOf("4MB"));
    Log.setSegmentCacheNumMax(properties, 2);
    Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf("32MB"));

    Snapshot.setAutoTriggerEnabled(properties, true);
    Snapshot.setAutoTriggerThreshold(properties, SNAPSHOT_ENTRIES);
    Snapshot.setTriggerWhenStopEnabled(properties, true);
    Snapshot.setTriggerWhenRemoveEnabled(properties, false);
    // Otherwise a dead follower prevents the log from being purged.
    Log.setPurgeUptoSnapshotIndex(properties, true);
    Log.setPurgeGap(properties, 1024);
    // Proposals are not retried, so the retry cache is never used.
    RaftServerConfigKeys.RetryCache.setExpiryTime(
        properties, TimeDuration.valueOf(1, TimeUnit.SECONDS));
    amongPeers(properties, transport);
    return properties;
  }

  private static void amongPeers(RaftProperties properties, RaftTransport transport) {
    RaftConfigKeys.Rpc.setType(properties, new MutualTlsRpc());
    GrpcConfigKeys.Server.setHost(properties, transport.address().getAddress().getHostAddress());
    GrpcConfigKeys.Server.setPort(properties, transport.address().getPort());
    // Uses the threads of gRPC, at most two per core: separate pools take 2 s each to close.
    var shortest = TimeDuration.valueOf(500, TimeUnit.MILLISECONDS);
    var longest = TimeDuration.valueOf(1, TimeUnit.SECONDS);
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, shortest);
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, longest);
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, shortest);
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, longest);
    RaftServerConfigKeys.Rpc.setSleepTime(properties, shortest);
    // Snapshots are fetched by the replica that needs them, see SnapshotInstall.
    Log.Appender.setInstallSnapshotEnabled(properties, false);
    // Allows a follower that was briefly away to continue from the log.
    Log.setPurgePreservationLogNum(properties, PRESERVED_ENTRIES);
    // Otherwise a leader that lost its quorum stays out of elections for 10 s, though others may
    // lack some of its entries.
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
        properties, TimeDuration.valueOf(2, TimeUnit.SECONDS));
    // Time for a new member to answer; 3 s is short for a cold JVM.
    RaftServerConfigKeys.setStagingTimeout(properties, TimeDuration.valueOf(8, TimeUnit.SECONDS));
    // Peers may return at any time, but the default pause grows to 5 s.
    Log.Appender.setRetryPolicy(properties, "10ms,5, 100ms,10, 500ms,1000000");
  }

  static Parameters parameters(
      RaftTransport transport, FollowerProgress followers, PeerAddresses addresses) {
    var parameters = new Parameters();
    parameters.put(FollowerProgress.KEY, followers, FollowerProgress.class);
    parameters.put(PeerAddresses.KEY, addresses, PeerAddresses.class);
    parameters.put(MutualTlsRpc.TLS_KEY, transport.tls(), SSLContext.class);
    return parameters;
  }
}
