package coffer.node.start;

import coffer.node.backup.service.GarbageHold;
import coffer.node.bucket.StandaloneBuckets;
import coffer.node.cluster.presence.PeerState;
import coffer.node.folder.part.StoreParts;
import coffer.node.index.GroupRows;
import coffer.node.index.IndexNode;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.storage.drive.Drives;
import coffer.node.storage.store.LayoutBlobStore;
import coffer.node.storage.write.MinRedundancy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The start of a standalone node, without a port for other nodes, a Pekko cluster or node
 * certificates.
 */
final class StandaloneStart {
  private final OpenedFolder opened;
  private final BiConsumer<String, AutoCloseable> stopWith;
  private final CompletableFuture<Optional<ClusterAuthority>> certifying;
  private final ActorSystem<?> system;

  /**
   * @param stopWith registers started services, to be stopped in reverse order
   */
  StandaloneStart(OpenedFolder opened, BiConsumer<String, AutoCloseable> stopWith) {
    this.opened = opened;
    this.stopWith = stopWith;
    certifying =
        CompletableFuture.supplyAsync(
            () -> opened.settings().tls() ? Optional.of(opened.authority()) : Optional.empty(),
            StartupFutures.ASIDE);
    var actors = LocalActorSystem.start(opened.settings().zone());
    stopWith.accept("actor system", () -> LocalActorSystem.stop(actors));
    system = actors;
  }

  NodeComponents start() {
    if (!opened.settings().s3() || opened.parts().mayLackChunks()) {
      var index = index();
      return components(index, stopped(opened.drives(system, true, () -> requireChunks(index))));
    }
    var opening =
        CompletableFuture.supplyAsync(
            () -> opened.drives(system, true, () -> {}), StartupFutures.ASIDE);
    IndexNode index;
    Drives disk;
    try {
      index = index();
    } finally {
      // Registered, and thus closed, even if the index failed to open.
      disk = stopped(StartupFutures.on(opening));
    }
    return components(index, disk);
  }

  private IndexNode index() {
    var index = opened.index(system, Optional.empty());
    stopWith.accept("index", index);
    return index;
  }

  /** Allows a new chunk store only if the index refers to no blob. */
  private void requireChunks(IndexNode index) {
    var parts = opened.parts();
    if (parts.mayLackChunks() && GroupRows.of(index).stream().anyMatch(GroupRows::hasBlobs)) {
      throw parts.refusal(List.of(StoreParts.NO_CHUNKS));
    }
  }

  private Drives stopped(Drives disk) {
    stopWith.accept("chunk store", disk);
    return disk;
  }

  private NodeComponents components(IndexNode index, Drives disk) {
    var layouts = opened.layouts(index, disk, PeerCalls.NONE, _ -> PeerState.UNJUDGED);
    stopWith.accept("layouts", layouts);
    layouts.startAlone();
    var repair = new StandaloneHealing(opened, index, disk);
    stopWith.accept("repair", repair);
    return new NodeComponents(
        system,
        StandaloneBuckets.start(system, index.index(), opened.clock()),
        index,
        disk,
        LayoutBlobStore.standalone(
            disk,
            index.view(),
            repair,
            new MinRedundancy(opened.settings().upkeep().minRedundancy())),
        StartupFutures.on(certifying),
        Optional.empty(),
        Optional.of(repair),
        layouts,
        NodeKeyShares.start(opened, index, disk, stopWith),
        new GarbageHold(),
        opened.time(),
        opened.workers());
  }
}
