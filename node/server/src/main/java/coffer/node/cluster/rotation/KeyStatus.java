package coffer.node.cluster.rotation;

import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.kms.rootkey.Rotation.Stage;
import coffer.node.cluster.join.ClusterAccess;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.folder.mirror.StoppedShares;
import coffer.node.peer.PeerNetwork;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The report on the root key of a data folder, whose node may be running, and of its cluster. */
public final class KeyStatus {
  private KeyStatus() {}

  /** Returns its lines. Blocks. */
  public static List<String> of(NodeConfiguration settings) {
    var folder = DataFolder.openUnlocked(settings.data());
    requireKey(folder);
    try (var key = RootKeys.open(settings.rootKey(), folder.path())) {
      // Before the keys of TLS are moved, no other node can be asked.
      boolean asks = key.rotation().stage() != Stage.SWITCHED;
      return lines(key, asks ? peers(settings, folder) : new PeerKeys(List.of()));
    }
  }

  /**
   * The line on what the loss of the host folder would do to a generated key. Blocks.
   *
   * @param home the settings with the folder that the node runs from
   */
  public static Optional<String> withoutHostFolder(
      NodeConfiguration configured, NodeConfiguration home) {
    if (!(home.rootKey() instanceof RootKeySource.GeneratedFile)) {
      return Optional.empty();
    }
    var shares = new StoppedShares(configured, home.data());
    return Optional.of(
        "without the host folder: "
            + (!shares.exist() && DataFolder.openUnlocked(home.data()).peers().size() > 1
                ? "a join token brings the key from another node"
                : shares.verdict()));
  }

  /** Opening the root key of a folder without one would make it. */
  static void requireKey(DataFolder folder) {
    if (Files.notExists(folder.path().resolve(RootKeys.CHECK_FILE))) {
      throw new StartException("the data folder " + folder.path() + " has no root key yet");
    }
  }

  static PeerKeys peers(NodeConfiguration settings, DataFolder folder) {
    if (folder.place().isEmpty()) {
      return new PeerKeys(List.of());
    }
    try (var access = ClusterAccess.open(settings, folder, PeerNetwork.SOCKETS)) {
      return PeerKeys.ask(folder.peers(), folder.nodeId(), access.calls()).join();
    }
  }

  static List<String> lines(RootKey key, PeerKeys peers) {
    var lines = new ArrayList<String>();
    lines.add("root key: " + key.fingerprint());
    if (!key.earlier().isEmpty()) {
      lines.add(
          key.earlier().stream()
              .map(RootKey::fingerprint)
              .collect(Collectors.joining(", ", "earlier keys: ", "")));
    }
    var newest =
        peers.ahead(key).stream()
            .map(peer -> peer.standing().present())
            .findFirst()
            .orElse(key.fingerprint());
    if (key.earlier().isEmpty() && newest.equals(key.fingerprint())) {
      return lines;
    }
    var own = KeyStanding.of(key);
    lines.add("this node: " + text(own, newest));
    for (var peer : peers.peers()) {
      lines.add(
          peer.name()
              + ": "
              + switch (peer) {
                case PeerKeys.Known known -> text(known.standing(), newest);
                case PeerKeys.Silent _ -> "does not answer";
              });
    }
    boolean done = own.reaches(newest, Stage.DONE) && peers.allReach(newest, Stage.DONE);
    lines.add(done ? "the rotation is finished" : "the rotation is not finished on all nodes");
    return lines;
  }

  private static String text(KeyStanding node, String newest) {
    if (!node.present().equals(newest)) {
      return "has key %s: stop it and rotate it to %s".formatted(node.present(), newest);
    }
    return switch (node.stage()) {
      case SWITCHED -> "was interrupted: start it, or repeat coffer root-key rotate";
      case WAITING -> "has the new key, and waits until all nodes run with it";
      case REWRAPPING -> "rewraps the secrets, for which all nodes must run";
      case REWRAPPED -> "its log still has secrets under the old key: restart it once more";
      case DONE -> "done";
    };
  }
}
