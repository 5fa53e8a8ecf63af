package coffer.node.start;

import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.folder.part.Flaw;
import coffer.node.folder.part.Part;
import coffer.node.folder.part.StoreParts;
import coffer.node.index.ChosenReplica;
import coffer.node.index.IndexNode;
import coffer.node.index.LoneZoneIndex;
import coffer.node.index.history.GroupHistories;
import coffer.node.index.log.DamagedLogException;
import coffer.node.peer.placement.GroupDirectory;
import coffer.stage.Reason;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The refill of a node's log, index or chunks from the other nodes, when they are missing, old or
 * damaged. It discards nothing before these have shown that they can do without it, since the same
 * accident may have hit them all.
 */
final class Refill {
  private static final Logger LOG = LoggerFactory.getLogger(Refill.class);

  private final DataFolder folder;
  private final StoreParts parts;
  private final PeerEndpoint peering;
  private final ChosenReplica objects;

  Refill(DataFolder folder, StoreParts parts, PeerEndpoint peering) {
    this.folder = folder;
    this.parts = parts;
    this.peering = peering;
    objects = new ChosenReplica(folder.path(), GroupDirectory.OBJECTS);
  }

  /** Whether other nodes may hold what the part should, and its content is nobody else's. */
  static boolean canRefill(Flaw flaw, DataFolder folder, String zone) {
    boolean own =
        switch (flaw) {
          case Flaw.Missing _, Flaw.Older _, Flaw.Damaged _ -> flaw.part() != Part.KEYS;
          // As after a crash while a damaged store was replaced. Chunks are never discarded.
          case Flaw.Unrecorded _ -> flaw.part() == Part.CHUNKS;
          case Flaw.Foreign _ -> false;
        };
    boolean anyZoneWillDo =
        flaw instanceof Flaw.Missing
            && flaw.part() != Part.CHUNKS
            && new LoneZoneIndex(folder.path(), zone).hasZone();
    return own
        && folder.place().isPresent()
        && folder.peers().stream()
            .filter(peer -> !peer.nodeId().equals(folder.nodeId()))
            .anyMatch(peer -> anyZoneWillDo || peer.zone().equals(zone));
  }

  /** Opens the index, as a new replica if need be. Blocks. */
  IndexNode index(Supplier<IndexNode> opening) {
    var flaws = parts.flaws();
    if (flaws.stream().anyMatch(flaw -> flaw.part() != Part.CHUNKS)) {
      discardReplicas(parts.text(flaws));
      return compared(opening);
    }
    if (!flaws.isEmpty()) {
      LOG.error("{}; refilling it once another node of the zone answers", parts.text(flaws));
      if (!peering.zoneAnswers()) {
        throw refusal(parts.text(flaws), "no other node of the zone answers");
      }
    }
    try {
      return compared(opening);
    } catch (DamagedLogException damage) {
      discardReplicas(String.valueOf(damage.getMessage()));
      return compared(opening);
    }
  }

  /** A replica with another history is never refilled: it may alone have acknowledged writes. */
  private IndexNode compared(Supplier<IndexNode> opening) {
    peering.server().serve(GroupHistories.OPENING);
    IndexNode index;
    try {
      index = opening.get();
    } catch (RuntimeException failed) {
      peering.server().serve(GroupHistories.UNOPENED);
      throw failed;
    }
    var histories = index.histories().orElseThrow();
    peering.server().serve(histories.responder());
    try {
      var outvoted = histories.start();
      if (!outvoted.isEmpty()) {
        throw divergence(outvoted);
      }
      return index;
    } catch (RuntimeException failed) {
      index.close();
      throw failed;
    }
  }

  private static StartException divergence(List<String> groups) {
    return new StartException(
        ("the index of %s has diverged: this node has applied other writes than the"
                + " running nodes, as after one of them was restored from a snapshot. It may be the"
                + " only one with some acknowledged writes; nothing was deleted. Choose the side to"
                + " keep: see \"Diverged replicas\" in docs/operate/recovery.md")
            .formatted(String.join(" and ", groups)));
  }

  /** Log and rows go together: either the rows are wrong, or the log that follows them is gone. */
  private void discardReplicas(String why) {
    if (!peering.othersInZone()) {
      discardRegion(why);
      return;
    }
    LOG.error("{}; refilling log and index once the other nodes have a quorum", why);
    if (!peering.othersHaveQuorum()) {
      throw refusal(why, "the other nodes have no quorum without this one");
    }
    boolean indexNode = requireIndexNodes(why) && objects.exists();
    try {
      peering.forgetReplicas();
      parts.discard(Part.LOG);
      parts.discard(Part.INDEX);
      reopenObjectsIf(indexNode);
    } catch (IOException failed) {
      throw new StartException(why + "; cannot empty log and index: " + Reason.of(failed));
    }
    peering.announceNewReplicas();
  }

  /** The only node of a zone keeps the zone's group, whose damage is left to the operator. */
  private void discardRegion(String why) {
    var index = new LoneZoneIndex(folder.path(), peering.self().zone());
    try {
      if (peering.others().isEmpty() || !index.hasZone() || !index.isAlone()) {
        throw new StartException(why + "; no other node of the zone has a replica of its index");
      }
      index.verifyZone();
      LOG.error("{}; refilling the region's log and index once the others have a quorum", why);
      if (!peering.othersHaveRegionQuorum()) {
        throw refusal(why, "the other nodes have no quorum without this one");
      }
      boolean indexNode = requireIndexNodes(why) && objects.exists();
      peering.stopFounding();
      index.discardRegion();
      // Only after the node's Raft peer id is gone, or it could vote under that with an empty log.
      objects.discard();
      reopenObjectsIf(indexNode);
    } catch (IOException failed) {
      throw new StartException(why + "; cannot refill log and index: " + Reason.of(failed));
    }
    peering.announceNewReplicas();
  }

  /**
   * Also without a replica in sight, which may be on the very disk that is not mounted.
   *
   * @return whether the cluster has index nodes that take buckets
   */
  private boolean requireIndexNodes(String why) {
    return peering
        .indexNodesTakeBuckets()
        .orElseThrow(() -> refusal(why, "the index nodes have no quorum without this node"));
  }

  /** Otherwise the group would lack a replica until it is ok to restart this node once more. */
  private void reopenObjectsIf(boolean indexNode) throws IOException {
    if (indexNode) {
      objects.request(false);
    }
  }

  private static StartException refusal(String why, String obstacle) {
    return new StartException(
        ("%s. It cannot be refilled, since %s; nothing was deleted. Mount its disk or put the right"
                + " folder back, or start the other nodes. If most are permanently lost, run coffer"
                + " recover on one that is intact")
            .formatted(why, obstacle));
  }
}
