package coffer.node.folder.part;

import coffer.durable.DurableFile;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.DataFolder;
import coffer.node.config.MirrorPaths;
import coffer.node.index.ChosenReplica;
import coffer.node.peer.SuccessorIds;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.runtime.BadInodes;
import coffer.node.storage.disk.Disk;
import coffer.node.storage.drive.KnownDrives;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The files by which the parts of a data folder are recognized. */
final class PartFiles {
  /** The root of a file system has it, so a folder with nothing else is empty. */
  private static final String LOST_AND_FOUND = "lost+found";

  private static final List<String> ROOT_KEYS =
      List.of(
          RootKeys.CHECK_FILE,
          RootKeys.GENERATED_FILE,
          RootKeys.SEALED_FILE,
          RootKeys.WRAPPED_FILE);

  private PartFiles() {}

  /**
   * Looks at all parts; writes nothing.
   *
   * @param keyElsewhere whether the root key is a file of the operator's, and is never generated
   */
  static Survey survey(DataFolder folder, boolean keyElsewhere) throws IOException {
    var data = folder.path();
    var found = new ArrayList<Survey.Found>();
    // The chunks of a mirrored node are on drives, which have identities and may be missing.
    boolean mirrored = MirrorPaths.isMirrored(data) && folder.place().isEmpty();
    boolean onDrives =
        mirrored && (MirrorPaths.isMirror(data) || !KnownDrives.paths(data).isEmpty());
    for (var part : onDrives ? List.of(Part.KEYS, Part.LOG, Part.INDEX) : List.of(Part.values())) {
      var in = part.in(data);
      var record = PartRecord.in(in);
      var lacks =
          switch (part) {
            case KEYS -> lackingKeys(folder, keyElsewhere);
            case LOG -> firstAbsent(in, "peer").or(() -> lackingLog(data));
            case INDEX -> firstAbsent(in, "region/CURRENT", "zone/CURRENT");
            case CHUNKS -> Disk.missingFolder(in).map(name -> "folder " + name);
          };
      boolean damaged = record.isEmpty() && Files.exists(in.resolve(PartRecord.FILE));
      found.add(new Survey.Found(part, lacks, record, damaged));
    }
    return new Survey(folder.clusterId(), folder.nodeId(), found, mirrored || served(folder));
  }

  private static Optional<String> lackingKeys(DataFolder folder, boolean keyElsewhere) {
    var data = folder.path();
    if (!keyElsewhere && ROOT_KEYS.stream().map(data::resolve).noneMatch(Files::exists)) {
      return Optional.of("root key");
    }
    return folder.place().flatMap(member -> firstAbsent(data, "tls/ca.pem", "tls/ca.key"));
  }

  /**
   * The region and the zone have both files, and so has a third group once it is formed. Without
   * them a short log would pass for a whole one.
   */
  private static Optional<String> lackingLog(Path data) {
    var names =
        Optional.ofNullable(Part.LOG.in(data).toFile().list()).map(List::of).orElse(List.of());
    var objects = new ChosenReplica(data, GroupDirectory.OBJECTS);
    var ofScopes = names.stream().filter(name -> !objects.owns(name)).toList();
    return Stream.of(".formed", ".mark")
        .filter(kind -> ofScopes.stream().filter(name -> name.endsWith(kind)).count() < 2)
        .findFirst()
        .or(() -> Optional.of(".mark").filter(_ -> lacksMark(names)))
        .map(kind -> "file *" + kind + " for one of its groups");
  }

  private static boolean lacksMark(List<String> names) {
    return names.stream()
        .anyMatch(
            name -> name.endsWith(".formed") && !names.contains(name.replace(".formed", ".mark")));
  }

  private static Optional<String> firstAbsent(Path folder, String... files) {
    return Stream.of(files)
        .filter(file -> !Files.exists(folder.resolve(file)))
        .findFirst()
        .map(file -> "file " + file);
  }

  /**
   * Each of these is made only after log and index were opened; but blobs may be a predecessor's.
   */
  private static boolean served(DataFolder folder) throws IOException {
    var data = folder.path();
    return Stream.of("audit.log", "audit-head").map(data::resolve).anyMatch(Files::exists)
        || (Files.exists(data.resolve("chunks/blobs"))
            && PartRecord.in(Part.CHUNKS.in(data))
                .filter(record -> SuccessorIds.related(folder.nodeId(), record.owner().node()))
                .isEmpty());
  }

  /** Whether a folder exists and has content. */
  static boolean hasContent(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return false;
    }
    try (var files = Files.list(folder)) {
      return files.anyMatch(file -> !file.endsWith(LOST_AND_FOUND));
    }
  }

  /** Deletes the content of a folder but its record; it may be a mount point or a link. */
  static void empty(Path folder) throws IOException {
    DurableFile.createFolders(folder);
    try (var files = Files.newDirectoryStream(folder)) {
      for (var file : files) {
        if (!file.endsWith(LOST_AND_FOUND) && !file.endsWith(PartRecord.FILE)) {
          BadInodes.deleteOrSetAside(file);
        }
      }
    }
    DurableFile.forceFolder(folder);
  }
}
