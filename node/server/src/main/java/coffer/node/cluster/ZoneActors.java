package coffer.node.cluster;

import coffer.node.bucket.ShardedBuckets.BucketActors;
import coffer.node.index.ObjectIndex;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerServer;
import coffer.worker.Workers;
import java.time.Clock;
import java.util.Map;

/**
 * The buckets' actors of a zone, as one of its nodes has them. A real node has a {@link
 * ZoneCluster}.
 */
public interface ZoneActors extends BucketActors, AutoCloseable {
  /**
   * Joins the zone's cluster, now and whenever that is needed again. Does not wait for the result.
   *
   * @param server receives the other nodes' requests for this one's state
   */
  void joinZone(PeerServer server, PeerCalls calls, Members members, Workers workers);

  /** Allows buckets' actors on this node. */
  void startBuckets(ObjectIndex index, Clock clock);

  /**
   * Number of members that are up; 0 while this node is not. Only these count when the cluster
   * decides who goes on without an unreachable node.
   */
  int membersUp();

  /** How often this node has begun to rejoin, by reason. */
  Map<String, Long> rejoins();

  /** Leaves the cluster, which hands over the buckets' actors. Blocks. */
  @Override
  void close();
}
