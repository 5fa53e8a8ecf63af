package coffer.node.start;

import coffer.http.s3.accesspoint.AccessPoints;
import coffer.node.backup.service.BackupService;
import coffer.node.backup.service.GarbageHold;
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

  static void start(OpenedStore store, GarbageHold hold) {
    var service = BackupService.start(dependencies(store), hold, store.run().platform().ports());
    store.stops().add("backups", service);
    store.role().answer(List.of(service.responder()));
    store.stops().addStep("cleanup of backups", service.startCleanup(store.workers())::stop);
  }

  private static BackupService.Dependencies dependencies(OpenedStore store) {
    var data = store.data();
    var settings = store.settings();
    // It only reads, and its thread ends when it is idle.
    var shelf = AuditFolder.shelf(data);
    var member =
        store.role() instanceof MemberRole role ? Optional.of(role) : Optional.<MemberRole>empty();
    var auditCalls = member.map(MemberRole::auditCalls);
    return new BackupService.Dependencies(
        data.path(),
        data.clusterId(),
        data.nodeId(),
        settings,
        () -> servedFolders(settings, store.index()),
        store.index(),
        store.blobs(),
        store.drives(),
        () -> member.isEmpty() && hasMirror(store.drives().status()),
        store.folder().rootKey(),
        store.folder().generatedCredentials().map(RootCredentials::credentials),
        member.map(of -> new BackupService.Others(of.members(), of.calls())),
        () ->
            auditCalls
                .map(all -> all.holders(shelf))
                .orElseGet(() -> Map.of(data.nodeId(), shelf)));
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
