package coffer.node.folder.mirror;

import coffer.durable.DurableFile;
import coffer.node.config.DataFolder;
import coffer.node.config.MirrorPaths;
import coffer.node.config.SecretLinks;
import coffer.node.folder.part.Part;
import coffer.node.folder.part.StoreParts;
import coffer.node.index.checkpoint.TableCopy;
import coffer.node.index.log.file.SegmentFile;
import coffer.node.runtime.Folders;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The keys, log and index on one drive, while no node runs from them. Audit and access logs in the
 * folder are not copies, and are never deleted. All methods block.
 *
 * @param id of the drive, which each change checks first: the drive may have been unmounted
 */
record MirrorFolder(Path drive, String id, boolean isDataFolder) {
  static final List<String> GROUPS = List.of("region", "zone");

  private static final String INCOMPLETE = "incomplete";
  private static final String VERIFIED = "verified";

  Path path() {
    return isDataFolder ? drive : MirrorPaths.mirror(drive);
  }

  Path log() {
    return Part.LOG.in(path());
  }

  Path rows(String group) {
    return Part.INDEX.in(path()).resolve(group);
  }

  /** Whether a folder is being built or removed, or was when its node stopped. */
  static boolean isIncomplete(Path folder) {
    return Files.exists(folder.resolve(INCOMPLETE));
  }

  void requireDrive() throws IOException {
    if (RosterFile.in(drive).filter(file -> file.drive().equals(id)).isEmpty()) {
      throw new IOException("its file roster is gone, or is that of another drive");
    }
  }

  /** Notices a deletion, which writes to open files do not. */
  void requireFiles() throws IOException {
    for (var name :
        List.of("identity", "raft/peer", "index/region/CURRENT", "index/zone/CURRENT")) {
      if (!Files.exists(path().resolve(name))) {
        throw new IOException(path().resolve(name) + " is gone");
      }
    }
  }

  /** Records the time, as that of an empty file. */
  void noteVerification() {
    try {
      var file = Files.write(path().resolve(VERIFIED), new byte[0]);
      Files.setLastModifiedTime(file, FileTime.fromMillis(System.currentTimeMillis()));
    } catch (IOException full) {
      // The next start verifies it again.
    }
  }

  Duration sinceVerification(Duration atMost) {
    return age(path().resolve(VERIFIED), atMost);
  }

  Duration sinceRefresh(Duration atMost) {
    return Collections.max(
        GROUPS.stream().map(group -> age(rows(group).resolve("CURRENT"), atMost)).toList());
  }

  /** The limit for a file that is missing, or from the future. */
  private static Duration age(Path file, Duration atMost) {
    long millis = System.currentTimeMillis() - file.toFile().lastModified();
    return millis < 0 || millis > atMost.toMillis() ? atMost : Duration.ofMillis(millis);
  }

  /** Whether there is anything for {@link #remove}. */
  boolean hasContent() {
    return DataFolder.exists(path())
        || Files.exists(Part.INDEX.in(path()))
        || SecretLinks.NAMES.stream().map(path()::resolve).anyMatch(VitalFile::exists);
  }

  /** Begins anew with these keys and no log. Tables stay, since most may be of use. */
  void reset(KeyFiles keys) throws IOException {
    invalidate();
    if (!keys.hasCheckOf(path())) {
      setAuditLogAside();
    }
    KeyFiles.erase(path());
    empty(log());
    DurableFile.createFolders(Part.INDEX.in(path()));
    keys.writeTo(path());
  }

  private void invalidate() throws IOException {
    requireDrive();
    DurableFile.createFolders(path());
    Files.setPosixFilePermissions(path(), PosixFilePermissions.fromString("rwx------"));
    // A node that has left this folder may still hang in it.
    if (DataFolder.inUse(path())) {
      throw new IOException(path() + " is in use");
    }
    DurableFile.replace(path().resolve(INCOMPLETE), new byte[0]);
    StoreParts.forget(path());
    // Hard links to old tables, if a backup was killed.
    Folders.delete(path().resolve("backup"));
  }

  /** A log that has missed a rotation of the root key cannot be continued. */
  private void setAuditLogAside() throws IOException {
    var aside = path().resolve("audit-before-" + System.currentTimeMillis());
    for (var file : Folders.list(path())) {
      if (file.getFileName().toString().startsWith("audit") && Files.isRegularFile(file)) {
        DurableFile.createFolders(aside);
        Files.move(file, aside.resolve(file.getFileName()));
        DurableFile.forceFolder(aside);
      }
    }
  }

  /** The folder may be a mount point, or a link. */
  private static void empty(Path folder) throws IOException {
    for (var file : Folders.list(folder)) {
      if (!file.endsWith("lost+found")) {
        Folders.delete(file);
      }
    }
  }

  /** Ends what {@link #reset} has begun. */
  void complete() throws IOException {
    requireDrive();
    requireFiles();
    DurableFile.forceFolder(log());
    Files.delete(path().resolve(INCOMPLETE));
    DurableFile.forceFolder(path());
  }

  /** Makes this a copy of a folder that no node runs from. */
  void copy(MirrorFolder from, KeyFiles keys) throws IOException {
    reset(keys);
    var copy = new TableCopy(true, this::requireDrive);
    for (var group : GROUPS) {
      copy.run(from.rows(group), rows(group));
    }
    for (var file : Folders.list(from.log())) {
      var own = log().resolve(file.getFileName());
      if (file.toString().endsWith(".mark")) {
        copy.copy(file, own);
      } else if (Files.isDirectory(file.resolve("current"))) {
        var segments = own.resolve("current");
        for (var segment : SegmentFile.named(file.resolve("current"))) {
          copy.copy(segment.path(), segments.resolve(segment.path().getFileName()));
        }
        DurableFile.forceFolder(segments);
      }
    }
    complete();
  }

  /** Deletes keys, log and index. */
  boolean remove() throws IOException {
    if (!hasContent()) {
      return true;
    }
    invalidate();
    KeyFiles.erase(path());
    empty(log());
    empty(Part.INDEX.in(path()));
    if (isDataFolder) {
      // The rest belongs to the drive, and it stays marked as incomplete.
      DurableFile.forceFolder(path());
      return true;
    }
    var identity = path().resolve("identity");
    for (var file : Folders.list(path())) {
      if (!file.getFileName().toString().matches("audit.*|access.*") && !file.equals(identity)) {
        Folders.delete(file);
      }
    }
    Files.deleteIfExists(identity);
    if (Folders.list(path()).isEmpty()) {
      Files.delete(path());
      DurableFile.forceFolder(drive);
    } else {
      DurableFile.forceFolder(path());
    }
    return true;
  }
}
