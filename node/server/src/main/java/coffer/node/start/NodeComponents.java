package coffer.node.start;

import coffer.node.backup.service.GarbageHold;
import coffer.node.bucket.ShardedBuckets.BucketActors;
import coffer.node.cluster.layout.Layouts;
import coffer.node.folder.mirror.KeyShareKeeper;
import coffer.node.index.IndexNode;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.runtime.clock.NodeClock;
import coffer.node.storage.drive.Drives;
import coffer.node.storage.store.LayoutBlobStore;
import coffer.worker.Workers;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The components that requests are served from.
 *
 * @param buckets the buckets' actors, local or spread over the zone
 * @param disk this node's own
 * @param blobs the blob store, local or replicated
 * @param authority issues the certificates of the endpoint and of nodes; empty if neither needs any
 * @param others empty for a standalone node
 * @param repair empty for a node of a cluster
 * @param shares empty while the store is only read
 * @param hold keeps garbage for backups
 * @param time the trusted time for expiry, and the clock for timestamps
 */
record NodeComponents(
    ActorSystem<?> system,
    BucketActors buckets,
    IndexNode index,
    Drives disk,
    LayoutBlobStore blobs,
    Optional<ClusterAuthority> authority,
    Optional<ClusterServices> others,
    Optional<StandaloneHealing> repair,
    Layouts layouts,
    Optional<KeyShareKeeper> shares,
    GarbageHold hold,
    NodeClock time,
    Workers workers) {}
