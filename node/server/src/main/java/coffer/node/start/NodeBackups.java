package coffer.node.start;

import coffer.http.s3.accesspoint.AccessPoints;
import coffer.kms.rootkey.RootKey;
import coffer.node.backup.service.BackupService;
import coffer.node.config.DataFolder;
import coffer.node.config.MirrorPaths;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.RootCredentials;
import coffer.node.folder.part.Part;
import coffer.node.index.IndexNode;
import coffer.node.storage.drive.DriveStatus;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The start of a node's {@link BackupService}, on its socket and towards other nodes. */
final class NodeBackups {
  private NodeBackups() {}

  /**
   * @param kept the root credentials, if Coffer made them
   */
  static BackupService start(
      NodeConfiguration settings,
      DataFolder folder,
      NodeComponents base,
      RootKey rootKey,
      Optional<RootCredentials> kept) {
    return base.others()
        .map(
            cluster ->
                cluster.backups(
                    others -> start(settings, folder, base, rootKey, kept, Optional.of(others))))
        .orElseGet(() -> start(settings, folder, base, rootKey, kept, Optional.empty()));
  }

  private static BackupService start(
      NodeConfiguration settings,
      DataFolder folder,
      NodeComponents base,
      RootKey rootKey,
      Optional<RootCredentials> kept,
      Optional<BackupService.Others> others) {
    // It only reads, and its thread ends when it is idle.
    var shelf = AuditFolder.shelf(folder);
    var calls =
        others.map(
            cluster -> new AuditCalls(cluster.members(), cluster.calls(), base.index().level()));
    return BackupService.start(
        new BackupService.Dependencies(
            folder.path(),
            folder.clusterId(),
            folder.nodeId(),
            settings,
            () -> servedFolders(settings, base.index()),
            base.index(),
            base.blobs(),
            base.disk(),
            () -> others.isEmpty() && hasMirror(base.disk().status()),
            rootKey,
            kept.map(RootCredentials::credentials),
            others,
            () ->
                calls
                    .map(all -> all.holders(shelf))
                    .orElseGet(() -> Map.of(folder.nodeId(), shelf))),
        base.hold());
  }

  /** Those of other nodes are known by their access points. */
  private static List<String> servedFolders(NodeConfiguration settings, IndexNode index) {
    var places = new TreeMap<String, String>();
    new AccessPoints(index.keyRing())
        .list(settings.account(), "")
        .forEach(point -> point.fileSystem().ifPresent(name -> places.put(name, "another node")));
    settings.fileSystems().forEach((name, path) -> places.put(name, path.toString()));
    return places.entrySet().stream()
        .map(place -> "%s (%s)".formatted(place.getKey(), place.getValue()))
        .toList();
  }

  private static boolean hasMirror(List<DriveStatus> drives) {
    return drives.stream()
            .map(drive -> drive.dataFolder() ? drive.path() : MirrorPaths.mirror(drive.path()))
            .filter(home -> Files.isDirectory(Part.INDEX.in(home)))
            .count()
        > 1;
  }
}
