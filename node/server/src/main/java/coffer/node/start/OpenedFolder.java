package coffer.node.start;

import coffer.http.ReadOnlyGate;
import coffer.kms.rootkey.RootKey;
import coffer.node.cluster.layout.Layouts;
import coffer.node.cluster.presence.PeerState;
import coffer.node.cluster.rotation.FolderBinding;
import coffer.node.cluster.rotation.FolderRotation;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.folder.host.HostSecrets;
import coffer.node.folder.part.Part;
import coffer.node.folder.part.StoreParts;
import coffer.node.index.IndexClocks;
import coffer.node.index.IndexNode;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.level.FeatureLevel;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.runtime.clock.NodeClock;
import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.pace.Work;
import coffer.node.storage.disk.FreeSpace;
import coffer.node.storage.drive.DriveException;
import coffer.node.storage.drive.DriveGuard;
import coffer.node.storage.drive.DriveSetup;
import coffer.node.storage.drive.Drives;
import coffer.node.upgrade.RowEncryption;
import coffer.stage.Reason;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A locked data folder with what is open before index and chunks are, for the start of these.
 *
 * @param dataFolder the first drive; {@code folder} is a mirror if this cannot be used
 * @param home the data folder or that mirror; {@code folder} is its overlay if it is read-only
 * @param restart see {@link Node#start}
 */
record OpenedFolder(
    NodeConfiguration settings,
    Path dataFolder,
    Path home,
    DriveGuard guard,
    DataFolder folder,
    StoreParts parts,
    RootKey rootKey,
    HostSecrets secrets,
    Clock clock,
    NodeClock time,
    Pacing pacing,
    Workers workers,
    Runnable restart) {

  private static final Logger LOG = LoggerFactory.getLogger(OpenedFolder.class);

  boolean isReadOnly() {
    return !home.equals(folder.path());
  }

  /** The steps that a rotation of the root key has left for this start. */
  FolderRotation rotation() {
    return new FolderRotation(folder, settings.zone(), rootKey, clock, LOG::info);
  }

  ClusterAuthority authority() {
    var authority = ClusterAuthority.open(DataFolder.tls(folder.path()), rootKey, clock);
    authority.publish();
    return authority;
  }

  /**
   * @param others empty for a standalone node
   */
  IndexNode index(ActorSystem<?> system, Optional<IndexNode.Cluster> others) {
    rotation().moveIndex();
    var binding = new FolderBinding(rootKey, folder.path());
    var room = new IndexNode.Room(freeSpace(folder.path())::forChanges, restart);
    var index =
        IndexNode.start(
            system,
            folder.path(),
            folder.nodeId(),
            settings.zone(),
            settings.indexCache(),
            Optional.of(binding),
            others,
            new IndexClocks(time.dates(), LabAccess.ofIndex(time)),
            room,
            workers);
    var refusal = index.level().levels().refusal(FeatureLevel.OWN.number());
    if (refusal.isPresent()) {
      index.close();
      throw new StartException(refusal.get());
    }
    if (isReadOnly()) {
      index.refuseWrites(ReadOnlyGate.MESSAGE);
    }
    RowEncryption.start(index, binding, room.forChanges());
    return index;
  }

  /**
   * Opens the drives; a standalone node without S3 opens a single one only when it needs it.
   *
   * @param check see {@link Drives#open}
   */
  Drives drives(ActorSystem<?> system, boolean standalone, Runnable check) {
    var setup =
        new DriveSetup(
            dataFolder,
            home,
            settings.drives(),
            folder.clusterId(),
            folder.nodeId(),
            standalone,
            clock,
            system,
            pacing.throttle(Work.REPAIR),
            () -> parts.opened(Part.CHUNKS),
            guard,
            workers);
    try {
      return Drives.open(setup, standalone && !settings.s3(), check);
    } catch (DriveException refused) {
      throw new StartException(Reason.of(refused));
    }
  }

  /** The node's part in the layouts, which follow its drives; not started yet. */
  Layouts layouts(
      IndexNode index, Drives drives, PeerCalls calls, Function<String, PeerState> peers) {
    var layouts =
        new Layouts(
            new Layouts.Parts(
                index,
                drives::status,
                calls,
                peers,
                folder.isCodedFromBirth(),
                settings.upkeep().outAfter(),
                settings.upkeep().minRedundancy(),
                time.dates()),
            workers);
    drives.onChange(layouts::review);
    return layouts;
  }

  private static FreeSpace freeSpace(Path folder) {
    try {
      return FreeSpace.of(folder);
    } catch (IOException failed) {
      throw new StartException(
          "cannot determine the size of the disk of " + folder + ": " + Reason.of(failed));
    }
  }
}
