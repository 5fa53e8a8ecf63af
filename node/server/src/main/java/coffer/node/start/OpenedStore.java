package coffer.node.start;

import coffer.kms.rootkey.RootKeySource;
import coffer.node.bucket.ShardedBuckets.BucketActors;
import coffer.node.cluster.health.StoredCopies;
import coffer.node.cluster.layout.Layouts;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.folder.mirror.KeyShareKeeper;
import coffer.node.index.IndexNode;
import coffer.node.runtime.clock.NodeClock;
import coffer.node.runtime.pace.Pacing;
import coffer.node.storage.drive.Drives;
import coffer.node.storage.quarantine.Quarantine;
import coffer.node.storage.store.LayoutBlobStore;
import coffer.worker.Workers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Phase 3 of a start: the index and the drives are open, and the repair runs. A member has joined
 * its cluster, and answers the other nodes' calls for rows and chunks.
 *
 * @param buckets the buckets' actors, local or spread over the zone
 * @param shares of the root key on the drives; empty while the store is only read
 * @param role all in which a standalone node and a member differ
 */
record OpenedStore(
    OpenedFolder folder,
    ActorSystem<?> system,
    IndexNode index,
    BucketActors buckets,
    Drives drives,
    LayoutBlobStore blobs,
    Layouts layouts,
    StoredCopies copies,
    Quarantine quarantine,
    Pacing pacing,
    Optional<KeyShareKeeper> shares,
    NodeRole role) {

  static OpenedStore open(OpenedFolder folder) {
    var store =
        folder.locked().isMember() ? MemberStart.open(folder) : StandaloneStart.open(folder);
    if (folder.settings().rootKey() instanceof RootKeySource.Outside(var seal)) {
      store
          .stops()
          .add("watch of the root key's seal", new SealWatch(seal, folder, store.role().mirrors()));
    }
    return store;
  }

  NodeRun run() {
    return folder.run();
  }

  StopOrder stops() {
    return run().stops();
  }

  Workers workers() {
    return run().workers();
  }

  NodeConfiguration settings() {
    return folder.settings();
  }

  DataFolder data() {
    return folder.data();
  }

  /** The trusted time for expiry, and the clock for timestamps. */
  NodeClock time() {
    return folder.time();
  }

  /** The time that clients see, which in a lab may be ahead of the machine's. */
  Clock clock() {
    return run().platform().clocks().ofClients();
  }

  /** The path of the certificate that clients need; empty without TLS, or with the operator's. */
  Optional<String> certificateToTrust() {
    return role.authority()
        .filter(_ -> settings().tls() && settings().clients().certificate().isEmpty())
        .map(authority -> lastingPath(authority.certificateFile()).toString());
  }

  /** Prefers the original of a file in an overlay, since the overlay ends with the next restart. */
  private Path lastingPath(Path file) {
    var original = folder.locked().homePath().resolve(data().path().relativize(file));
    return Files.exists(original) ? original : file;
  }
}
