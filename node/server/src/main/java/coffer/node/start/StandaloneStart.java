package coffer.node.start;

import coffer.node.bucket.StandaloneBuckets;
import coffer.node.cluster.health.StoredCopies;
import coffer.node.cluster.presence.PeerState;
import coffer.node.folder.mirror.Mirrors;
import coffer.node.folder.part.StoreParts;
import coffer.node.index.GroupRows;
import coffer.node.index.IndexNode;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.runtime.pace.Pacing;
import coffer.node.storage.drive.DriveStatus;
import coffer.node.storage.drive.Drives;
import coffer.node.storage.piece.ChunkCalls;
import coffer.node.storage.write.MinRedundancy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/** The opening of a standalone node's store. */
final class StandaloneStart {
  private StandaloneStart() {}

  private record IndexAndDrives(IndexNode index, Drives drives) {}

  static OpenedStore open(OpenedFolder folder) {
    var stops = folder.run().stops();
    var certifying =
        CompletableFuture.supplyAsync(
            () ->
                folder.settings().tls()
                    ? Optional.of(folder.openAuthority())
                    : Optional.<ClusterAuthority>empty(),
            StartupFutures.ASIDE);
    var opening = StoreOpening.begin(folder);
    var pacing = opening.pacing(Pacing.Peers.NONE);
    var opened =
        folder.storesObjects() && !folder.parts().mayLackChunks()
            ? openSideBySide(opening, pacing)
            : openInTurn(opening, pacing);
    var index = opened.index();
    var drives = opened.drives();

    var layouts = opening.layouts(index, drives, PeerCalls.NONE, _ -> PeerState.UNJUDGED);
    layouts.startAlone();
    var repair = stops.add("repair", new StandaloneHealing(folder, index, drives, pacing));
    var buckets = StandaloneBuckets.start(opening.system(), index.index(), folder.wallClock());
    var authority = StartupFutures.on(certifying);
    var shares = NodeKeyShares.start(folder, index, drives);

    var lastDrives = new AtomicReference<List<Path>>(List.of());
    var mirrors = Optional.<Mirrors>empty();
    if (!folder.isReadOnly()) {
      opening.protectFolder(index, drives, authority.isPresent());
      mirrors =
          Optional.of(stops.add("mirrors", NodeMirrors.start(folder.locked(), index, drives)));
      stops.addStep("list of the drives", () -> lastDrives.set(inService(drives)));
    }
    var blobs =
        opening.blobs(index, drives, ChunkCalls.none(), repair, minRedundancy(folder, mirrors));
    return new OpenedStore(
        folder,
        opening.system(),
        index,
        buckets,
        drives,
        blobs,
        layouts,
        StoredCopies.ofStandalone(index, drives, repair.copies()),
        opening.quarantine(index, drives),
        pacing,
        shares,
        new StandaloneRole(index.view(), authority, mirrors, repair, lastDrives));
  }

  /** The usual and faster way, for a folder that is known to have its chunks. */
  private static IndexAndDrives openSideBySide(StoreOpening opening, Pacing pacing) {
    var stops = opening.folder().run().stops();
    var aside =
        CompletableFuture.supplyAsync(() -> opening.drives(pacing, () -> {}), StartupFutures.ASIDE);
    IndexNode index;
    Drives drives;
    try {
      index = stops.add("index", opening.index(Optional.empty()));
    } finally {
      // The drives are closed again even if the index has failed to open.
      drives = stops.addHolderOfDrives("chunk store", StartupFutures.on(aside));
    }
    return new IndexAndDrives(index, drives);
  }

  /** Opens the index first, since only that knows whether a missing chunk store may be created. */
  private static IndexAndDrives openInTurn(StoreOpening opening, Pacing pacing) {
    var stops = opening.folder().run().stops();
    var index = stops.add("index", opening.index(Optional.empty()));
    var drives = opening.drives(pacing, () -> requireChunks(opening.folder().parts(), index));
    return new IndexAndDrives(index, stops.addHolderOfDrives("chunk store", drives));
  }

  private static void requireChunks(StoreParts parts, IndexNode index) {
    if (parts.mayLackChunks() && GroupRows.of(index).stream().anyMatch(GroupRows::hasBlobs)) {
      throw parts.refusal(List.of(StoreParts.NO_CHUNKS));
    }
  }

  private static MinRedundancy minRedundancy(OpenedFolder folder, Optional<Mirrors> mirrors) {
    int spare = folder.settings().upkeep().minRedundancy();
    return mirrors
        .map(all -> new MinRedundancy(spare, () -> all.status().current().size()))
        .orElseGet(() -> new MinRedundancy(spare));
  }

  private static List<Path> inService(Drives drives) {
    return drives.status().stream()
        .filter(drive -> drive.state().inService())
        .map(DriveStatus::path)
        .toList();
  }
}
