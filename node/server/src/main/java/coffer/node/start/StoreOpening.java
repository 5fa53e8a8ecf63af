package coffer.node.start;

import coffer.http.ReadOnlyGate;
import coffer.http.server.Traffic;
import coffer.node.cluster.layout.Layouts;
import coffer.node.cluster.presence.PeerState;
import coffer.node.cluster.rotation.FolderBinding;
import coffer.node.config.StartException;
import coffer.node.config.VitalFiles;
import coffer.node.folder.VitalFileWatch;
import coffer.node.folder.part.Part;
import coffer.node.folder.part.PartRounds;
import coffer.node.index.GroupBlobLists;
import coffer.node.index.IndexClocks;
import coffer.node.index.IndexNode;
import coffer.node.index.IndexSetup;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.level.FeatureLevel;
import coffer.node.runtime.DiskAccess;
import coffer.node.runtime.clock.SteadyClock;
import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.pace.Work;
import coffer.node.storage.disk.DamageReports;
import coffer.node.storage.disk.FreeSpace;
import coffer.node.storage.drive.DriveException;
import coffer.node.storage.drive.DriveSetup;
import coffer.node.storage.drive.Drives;
import coffer.node.storage.piece.ChunkCalls;
import coffer.node.storage.quarantine.KeptQuarantine;
import coffer.node.storage.quarantine.Quarantine;
import coffer.node.storage.store.LayoutBlobStore;
import coffer.node.storage.write.MinRedundancy;
import coffer.node.upgrade.RowEncryption;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The steps of opening a store that a standalone node and a member have in common. Their orders
 * differ; see {@link StandaloneStart} and {@link MemberStart}.
 */
record StoreOpening(OpenedFolder folder, ActorSystem<?> system) {
  /** Starts the actor system, which all other steps need. */
  static StoreOpening begin(OpenedFolder folder) {
    var system = LocalActorSystem.start(folder.settings().zone());
    folder.run().stops().addStep("actor system", () -> LocalActorSystem.stop(system));
    return new StoreOpening(folder, system);
  }

  /** The pace of background work, which yields to the clients of this node and of its peers. */
  Pacing pacing(Pacing.Peers peers) {
    var traffic = Traffic.of(system);
    return new Pacing(
        folder.settings().upkeep().pace(), () -> traffic.received() + traffic.sent(), peers);
  }

  /**
   * Opens the index. The caller must close it.
   *
   * @param cluster empty for a standalone node
   */
  IndexNode index(Optional<IndexNode.Cluster> cluster) {
    folder.rotation().moveIndex();
    var binding = new FolderBinding(folder.rootKey(), folder.data().path());
    var setup = indexSetup(binding);
    var index = IndexNode.start(system, setup, cluster, folder.run().workers());
    var refusal = index.level().levels().refusal(FeatureLevel.OWN.number());
    if (refusal.isPresent()) {
      index.close();
      throw new StartException(refusal.get());
    }
    RowEncryption.start(index, binding, setup.room().forChanges());
    return index;
  }

  private IndexSetup indexSetup(FolderBinding binding) {
    var settings = folder.settings();
    var data = folder.data();
    var time = folder.time();
    var platform = folder.run().platform();
    return new IndexSetup(
        data.path(),
        data.nodeId(),
        settings.zone(),
        settings.indexCache(),
        Optional.of(binding),
        new IndexSetup.Rules(
            settings.endpoint().bucketsPerAccount(),
            settings.singleNodeZones(),
            Optional.of(ReadOnlyGate.MESSAGE).filter(_ -> folder.isReadOnly())),
        new IndexClocks(time.dates(), () -> time.agreed().map(platform.clocks().retention())),
        new IndexNode.Room(
            freeSpace(data.path(), platform.disks())::forChanges, folder.run()::restart),
        platform.disks());
  }

  private static FreeSpace freeSpace(Path folder, DiskAccess disks) {
    try {
      return FreeSpace.of(folder, disks);
    } catch (IOException failed) {
      throw new StartException(
          "cannot determine the size of the disk of " + folder + ": " + Reason.of(failed));
    }
  }

  /**
   * Opens the drives, which the caller must close. A node that stores no objects opens a single one
   * only when it needs it.
   *
   * @param check see {@link Drives#open}
   */
  Drives drives(Pacing pacing, Runnable check) {
    var locked = folder.locked();
    var setup =
        new DriveSetup(
            locked.home().dataFolder(),
            locked.homePath(),
            folder.settings().drives(),
            folder.data().clusterId(),
            folder.data().nodeId(),
            !locked.isMember(),
            folder.wallClock(),
            folder.run().platform().disks(),
            system,
            pacing.throttle(Work.REPAIR),
            () -> folder.parts().opened(Part.CHUNKS),
            locked.home().guard(),
            folder.run().workers());
    try {
      return Drives.open(setup, !folder.storesObjects(), check);
    } catch (DriveException refused) {
      throw new StartException(Reason.of(refused));
    }
  }

  /** The node's part in the layouts, which follow its drives. The caller starts it. */
  Layouts layouts(
      IndexNode index, Drives drives, PeerCalls calls, Function<String, PeerState> peers) {
    var upkeep = folder.settings().upkeep();
    var parts =
        new Layouts.Parts(
            index,
            drives::status,
            calls,
            peers,
            folder.data().isCodedFromBirth(),
            upkeep.outAfter(),
            upkeep.minRedundancy(),
            folder.time().dates());
    var layouts = folder.run().stops().add("layouts", new Layouts(parts, folder.run().workers()));
    drives.onChange(layouts::review);
    return layouts;
  }

  /** Starts keeping the blobs that the index does not refer to, before they are deleted. */
  Quarantine quarantine(IndexNode index, Drives drives) {
    var settings = folder.settings();
    var kept =
        new KeptQuarantine(
            settings.data(),
            drives,
            GroupBlobLists.forSweep(index),
            Optional.of(index.view()),
            settings.lifecycle().quarantine(),
            SteadyClock.from(folder.wallClock()),
            folder.run().workers().group());
    return folder.run().stops().add("quarantine", kept).quarantine();
  }

  /**
   * The store of blobs. Even one that is only read deletes the blobs of the writes that it refuses.
   */
  LayoutBlobStore blobs(
      IndexNode index,
      Drives drives,
      ChunkCalls calls,
      DamageReports repair,
      MinRedundancy minimum) {
    var referring =
        Optional.of(index)
            .filter(_ -> folder.storesObjects())
            .map(
                rows ->
                    new LayoutBlobStore.Index(
                        rows::placed,
                        GroupBlobLists.of(rows),
                        folder.run().workers("discarding failed writes")));
    return new LayoutBlobStore(drives, calls, index.view(), repair, minimum, referring);
  }

  /**
   * Starts the work that keeps a writable folder whole: the records of its parts, second copies of
   * its vital files, and the freeing of space on a full disk.
   *
   * @param hasAuthority whether the certificate authority is open
   */
  void protectFolder(IndexNode index, Drives drives, boolean hasAuthority) {
    var locked = folder.locked();
    var stops = folder.run().stops();
    var workers = folder.run().workers();
    folder.parts().opened(Part.LOG, Part.INDEX);
    stops.add(
        "records of the parts", PartRounds.start(folder.parts(), index::appliedEntries, workers));
    VitalFiles.protectOpened(locked.home().settings(), hasAuthority);
    var watch =
        VitalFileWatch.start(
            locked.homePath(),
            drives,
            () -> folder.secrets().replaceLost(folder.rootKey()),
            workers);
    stops.addStep("check of the vital files", watch::stop);
    index.reclaimSpaceWhile(
        () -> drives.isFull() || MinRedundancy.lacksRoom(drives, index.view().map()));
  }
}
