package coffer.node.cluster.recover;

import coffer.kms.rootkey.RootKeys;
import coffer.node.cluster.join.ClusterAccess;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.folder.host.LostKey;
import coffer.node.folder.mirror.Home;
import coffer.node.folder.mirror.StoppedMirrors;
import coffer.node.folder.part.StoreParts;
import coffer.node.peer.PeerNetwork;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;

/**
 * The recovery that a data folder needs: of its own parts if they keep its node from starting, else
 * of its cluster's quorum.
 */
public final class Recovery {
  private static final Duration START_MAX = Duration.ofMinutes(2);

  private Recovery() {}

  /**
   * @param patience how long a node must be silent to count as lost
   * @throws coffer.node.config.StartException with the reason why nothing was recovered
   */
  public static void run(
      NodeConfiguration settings, PeerNetwork network, Duration patience, Operator operator) {
    var folder = DataFolder.openUnlocked(settings.data());
    new Fence(folder).requireAdmitted();
    boolean running = DataFolder.inUse(folder.path());
    if (!running && recoveredParts(settings, operator)) {
      return;
    }
    if (folder.place().isEmpty()) {
      if (running) {
        throw new StartException(
            "this standalone node is running. Stop it, so that its log and index can be checked");
      }
      operator.tell(
          "coffer: this standalone node has all its parts, and the checksums of its log and index"
              + " are right; there is nothing to recover");
      return;
    }
    if (running && IndexRecovery.appliesTo(folder, settings.zone())) {
      operator.tell(
          "This node is alone in its zone. To check or salvage its index, stop it first.");
    }
    try (var access = ClusterAccess.open(settings, folder, network)) {
      new QuorumRecovery(access.calls(), folder.peers(), operator, START_MAX)
          .run(folder.nodeId(), patience);
    }
  }

  /**
   * As {@link #run} for a stopped node, after the recovery of its drives and of a damaged index.
   */
  public static void ofStopped(NodeConfiguration configured, Duration patience, Operator operator) {
    var home = StoppedMirrors.recover(configured, operator::tell, operator::requireConsent);
    if (home.isEmpty()) {
      return;
    }
    var folder = DataFolder.openUnlocked(home.get().data());
    new Fence(folder).requireAdmitted();
    LostKey.restore(configured, home.get());
    if (!IndexRecovery.appliesTo(folder, home.get().zone())
        || !IndexRecovery.run(configured, operator)) {
      run(home.get(), PeerNetwork.SOCKETS, patience, operator);
    } else if (!recoveredParts(Home.find(configured), operator)) {
      operator.tell("coffer: recovered. Start the node, and run coffer check --deep");
    }
  }

  /** False if the parts belong together. */
  private static boolean recoveredParts(NodeConfiguration settings, Operator operator) {
    try (var folder = DataFolder.open(settings.data(), settings.zone())) {
      var parts = StoreParts.of(folder, settings.rootKey(), Clock.systemUTC());
      var flaws = new ArrayList<>(parts.flaws());
      if (settings.s3() && folder.place().isEmpty() && parts.mayLackChunks()) {
        flaws.add(StoreParts.NO_CHUNKS);
      }
      if (flaws.isEmpty()) {
        return false;
      }
      PartRecovery.requireRecoverable(parts, flaws, folder.place().isPresent());
      try (var rootKey = RootKeys.open(settings.rootKey(), folder.path())) {
        parts.require(rootKey);
      }
      PartRecovery.run(folder, settings.zone(), parts, flaws, operator);
      return true;
    }
  }
}
