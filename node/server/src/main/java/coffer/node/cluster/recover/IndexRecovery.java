package coffer.node.cluster.recover;

import coffer.kms.rootkey.RootKeys;
import coffer.node.cluster.rotation.FolderBinding;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.folder.mirror.Home;
import coffer.node.folder.part.Flaw;
import coffer.node.folder.part.Part;
import coffer.node.folder.part.StoreParts;
import coffer.node.index.StoppedIndex;
import coffer.node.index.salvage.GroupRecovery;
import coffer.node.index.salvage.LostAndFound;
import coffer.node.peer.Member;
import coffer.node.storage.quarantine.QuarantineFile;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * The recovery of a stopped node whose log or index is damaged, for the groups that no other node
 * has. It turns to an intact mirror if there is one. Otherwise it salvages what can be read, with
 * the operator's consent.
 */
final class IndexRecovery {
  private IndexRecovery() {}

  /**
   * Blocks.
   *
   * @param configured with the data folder and all drives
   * @return whether anything was damaged
   */
  static boolean run(NodeConfiguration configured, Operator operator) {
    var damagedFolders = new HashSet<Path>();
    try {
      while (true) {
        try (var home = Home.choose(configured, damagedFolders)) {
          var settings = home.settings();

          try (var folder = DataFolder.open(settings.data(), settings.zone())) {
            var damaged = damagedGroups(folder, settings, operator);
            if (damaged.isEmpty() && damagedFolders.isEmpty()) {
              return false;
            } else if (damaged.isEmpty()) {
              home.begin(true);
              operator.tell(
                  "The node will start from %s, which is intact. Nothing is lost."
                      .formatted(folder.path()));
              return true;
            } else if (!home.hasMirror() || !damagedFolders.add(settings.data())) {
              salvage(damaged, folder, home, operator);
              return true;
            }
          }
        }
      }
    } catch (IOException | UncheckedIOException failed) {
      throw new StartException("cannot recover the index: " + Reason.of(failed));
    }
  }

  /** None if a whole part is missing or from another time, which is for {@link PartRecovery}. */
  private static List<GroupRecovery> damagedGroups(
      DataFolder folder, NodeConfiguration settings, Operator operator) throws IOException {
    var parts = StoreParts.of(folder, settings.rootKey(), Clock.systemUTC());
    if (!parts.flaws().stream()
        .allMatch(flaw -> flaw instanceof Flaw.Missing && flaw.part() != Part.KEYS)) {
      return List.of();
    }
    var damaged = new ArrayList<GroupRecovery>();
    try (var rootKey = RootKeys.open(settings.rootKey(), folder.path())) {
      parts.require(rootKey);
      for (var group :
          StoppedIndex.recoveries(
              folder.path(),
              settings.zone(),
              new FolderBinding(rootKey, folder.path()),
              folder.place().map(_ -> otherNodes(folder)))) {
        boolean checked = parts.flaws().isEmpty() ? !group.isAbsent() : group.exists();
        var damage = checked ? group.findDamage() : Optional.<String>empty();
        if (damage.isPresent()) {
          operator.tell(damage.get());
          damaged.add(group);
        }
      }
    }
    return damaged;
  }

  private static List<Member> otherNodes(DataFolder folder) {
    return folder.peers().stream().filter(node -> !node.nodeId().equals(folder.nodeId())).toList();
  }

  /** Whether the node is standalone, or alone in its zone. */
  static boolean appliesTo(DataFolder folder, String zone) {
    return folder.place().isEmpty()
        || otherNodes(folder).stream().noneMatch(node -> node.zone().equals(zone));
  }

  private static void salvage(
      List<GroupRecovery> groups, DataFolder folder, Home home, Operator operator)
      throws IOException {
    var settings = home.settings();
    var lostAndFound =
        new LostAndFound(settings.account(), settings.region(), Clock.systemUTC().instant());
    try {
      operator.tell("");
      operator.tell("The recovery replaces the damaged files by all that can be read from them.");
      long losses = 0;
      for (var group : groups) {
        losses += group.prepare(lostAndFound, loss -> operator.tell("  " + loss));
      }
      operator.tell(
          losses == 0
              ? "Nothing is lost."
              : "Save this list. The blobs of lost objects are kept until coffer quarantine"
                  + " resume.");
      operator.requireConsent();
      // The new database has encrypted rows.
      folder.closeToEarlierReleases(() -> {});
      home.begin(false);
      if (losses > 0) {
        QuarantineFile.hold(settings.data());
      }
      for (var group : groups) {
        group.commit();
      }
    } finally {
      for (var group : groups) {
        group.close();
      }
    }
  }
}
