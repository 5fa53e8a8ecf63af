package coffer.node.start;

import coffer.node.cluster.recover.Fence;
import coffer.node.config.ClusterSettings;
import coffer.node.config.DataFolder;
import coffer.node.config.JoiningFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.folder.part.Part;
import coffer.node.folder.part.StoreParts;
import coffer.node.peer.Member;
import coffer.node.peer.SuccessorIds;
import coffer.node.storage.drive.Adoption;
import coffer.node.storage.drive.DriveException;
import coffer.node.storage.drive.DriveIdentity;
import coffer.node.storage.repair.AdoptedPieces;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps by which a node becomes a member, perhaps with the drives or the chunk store of one
 * that is lost or fenced. All checks come before the announcement, and the drives change hands
 * after it.
 */
record Joining(NodeConfiguration settings, DataFolder folder, Fence fence, PeerEndpoint peering) {
  private static final Logger LOG = LoggerFactory.getLogger(Joining.class);

  /**
   * Gives a folder that is about to join the id that suits its drives. Call before it is opened.
   */
  static void chooseId(NodeConfiguration settings, ClusterSettings.Join join) {
    var drives = new Adoption(settings.drives(), join.clusterId());
    JoiningFolder.identify(
        settings.data(),
        settings.zone(),
        join.clusterId(),
        () ->
            StoreParts.ownerOfChunks(settings.data(), join.clusterId())
                .or(() -> drives.owners().values().stream().findFirst()));
  }

  /**
   * @throws StartException with the reason why the members and the drives were left as they are
   */
  void becomeMember() {
    var predecessors = new HashSet<String>();
    for (var other : peering.others()) {
      if (isRelated(other.nodeId())) {
        requireReplaceable(other);
        predecessors.add(other.nodeId());
      }
    }
    try {
      drives().requireUsable(folder.path(), folder.nodeId());
    } catch (DriveException refused) {
      throw new StartException(Reason.of(refused));
    }
    drives().owners().values().stream().filter(this::isRelated).forEach(predecessors::add);

    formerOwnerOfChunks().ifPresent(predecessors::add);
    peering.announce();
    fence.add(predecessors);
  }

  private void requireReplaceable(Member owner) {
    if (peering.runs(owner)) {
      throw new StartException(
          "the drives belong to node %s, which is running at %s:%d. Give new or empty folders"
              .formatted(owner.label(), owner.host(), owner.port()));
    }
    if (!owner.zone().equals(settings.zone())) {
      throw new StartException(
          "the drives belong to node %s. To replace it, empty the data folder and give --zone %s"
              .formatted(owner.label(), owner.zone()));
    }
  }

  /** At every start, since the first may have crashed, or lacked a drive. */
  void adoptDrives() {
    formerOwnerOfChunks().ifPresent(this::adoptChunks);
    var predecessors = predecessors();
    if (!predecessors.isEmpty()) {
      drives()
          .owners()
          .forEach(
              (drive, owner) -> {
                if (predecessors.contains(owner)) {
                  adopt(drive, owner);
                }
              });
    }
  }

  /** The ids of the nodes that this one has replaced. */
  List<String> predecessors() {
    return fence.ids().stream().filter(this::isRelated).toList();
  }

  private void adopt(Path drive, String owner) {
    try {
      AdoptedPieces.expect(folder.path());
      Adoption.transfer(drive, folder.nodeId());
      LOG.info("adopted the drive {} of node {}", drive, owner);
    } catch (IOException | DriveException failed) {
      LOG.error("cannot adopt the drive {} at this start: {}", drive, Reason.of(failed));
    }
  }

  /** Present until this node has opened the chunk store, and has written its own record there. */
  private Optional<String> formerOwnerOfChunks() {
    return StoreParts.ownerOfChunks(folder.path(), folder.clusterId()).filter(this::isRelated);
  }

  private void adoptChunks(String owner) {
    var chunks = Part.CHUNKS.in(folder.path());
    try {
      AdoptedPieces.expect(folder.path());
      // Only a node that has had several drives has marked its chunk store as one of them.
      if (DriveIdentity.in(chunks).isPresent()) {
        Adoption.transfer(chunks, folder.nodeId());
      }
      LOG.info("adopted the chunk store of node {}", owner);
    } catch (IOException | DriveException failed) {
      throw new StartException("cannot adopt " + chunks + ": " + Reason.of(failed));
    }
  }

  private boolean isRelated(String nodeId) {
    return SuccessorIds.related(folder.nodeId(), nodeId);
  }

  private Adoption drives() {
    return new Adoption(settings.drives(), folder.clusterId());
  }
}
