package coffer.node.folder;

import coffer.audit.AuditCopies;
import coffer.durable.DurableFile;
import coffer.node.config.DataFolder;
import coffer.node.config.MirrorPaths;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.config.VitalFiles;
import coffer.node.folder.part.Part;
import coffer.node.peer.SocketFolder;
import coffer.node.runtime.DamagedFile;
import coffer.node.runtime.Folders;
import coffer.node.runtime.LockFile;
import coffer.node.runtime.ReadOnlyMount;
import coffer.node.runtime.rocksdb.RowFiles;
import coffer.node.runtime.rocksdb.RowOptions;
import coffer.node.runtime.scratch.ScratchFolder;
import coffer.stage.Reason;
import coffer.vital.PrivateFile;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A temporary folder that stands in for a data folder on a read-only or full file system. Opening a
 * store writes: the log is replayed, and a backup takes a checkpoint. So the overlay has copies of
 * the log and of the databases' small files, and symbolic links to keys and tables. A node that
 * runs from it must acknowledge no write. All methods block.
 */
public final class Overlay implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Overlay.class);
  private static final int COPY_BYTES = 1 << 20;

  /** Transfers and RocksDB's diagnostics, which may be large and are not needed. */
  private static final String LEFT_OUT = "transfer|kept|lost\\+found|LOG.*|LOCK|.*\\.lock";

  private final NodeConfiguration original;
  private final ScratchFolder scratch;
  private final List<LockFile> locks = new ArrayList<>();
  private Optional<Path> memory = Optional.empty();

  private Overlay(NodeConfiguration original, ScratchFolder scratch) {
    this.original = original;
    this.scratch = scratch;
  }

  /** Whether the folder has a store whose keys, log or index are on a read-only file system. */
  public static boolean isNeededFor(Path home) {
    return DataFolder.exists(home)
        && Stream.of(Part.KEYS, Part.LOG, Part.INDEX)
            .anyMatch(part -> ReadOnlyMount.holds(part.in(home)));
  }

  /**
   * Whether the folder of the settings has a standalone store. No other can run from an overlay.
   */
  public static boolean isPossibleFor(NodeConfiguration settings) {
    return DataFolder.exists(settings.data())
        && settings.cluster().isEmpty()
        && !VitalFile.exists(settings.data().resolve("cluster"));
  }

  /**
   * Locks the folder of the settings, and builds its overlay.
   *
   * @param folderOfCommands the folder at which commands will look for the node
   */
  public static Overlay of(NodeConfiguration settings, Path folderOfCommands) {
    if (!isPossibleFor(settings)) {
      throw new StartException(
          settings.data()
              + " is on a read-only file system, where a node of a cluster cannot store its log");
    }
    try {
      var overlay = new Overlay(settings, newScratch(settings.data()));
      try {
        overlay.build(folderOfCommands);
        return overlay;
      } catch (IOException | RuntimeException failed) {
        overlay.close();
        throw failed;
      }
    } catch (IOException failed) {
      throw new StartException(
          "%s is full or read-only, and cannot be started for reading: %s"
              .formatted(settings.data(), Reason.of(failed)));
    }
  }

  private static ScratchFolder newScratch(Path home) throws IOException {
    var temporary = Path.of(System.getProperty("java.io.tmpdir"));
    try {
      // A full disk may still take the empty folder, but not the copies.
      boolean isFull =
          Files.exists(temporary)
              && Files.getAttribute(temporary, "unix:dev")
                  .equals(Files.getAttribute(home, "unix:dev"))
              && !FolderSpace.allowsWrites(home);
      return ScratchFolder.in(isFull ? SocketFolder.MEMORY : temporary);
    } catch (IOException unwritable) {
      return ScratchFolder.in(SocketFolder.MEMORY);
    }
  }

  /** The settings with the overlay in place of the data folder. */
  public NodeConfiguration settings() {
    return original.runningFrom(path());
  }

  private Path path() {
    return scratch.path().resolve("data");
  }

  private void build(Path folderOfCommands) throws IOException {
    var home = original.data();
    lock(home);
    var sockets = SocketFolder.create(folderOfCommands);
    lock(sockets);
    memory = Optional.of(sockets);
    link(SocketFolder.LINK, sockets);
    link("chunks", Part.CHUNKS.in(home));
    link("roster", MirrorPaths.roster(MirrorPaths.isMirror(home) ? home.resolveSibling("") : home));
    for (var name :
        List.of(
            "raft",
            "index",
            "part",
            "part.copy",
            "clock",
            "audit-head",
            "policies-checked",
            "damaged-blobs",
            "root-key.check.next")) {
      copy(home.resolve(name), path().resolve(name));
    }
    try {
      new AuditCopies(path()).linkTo(home);
    } catch (IOException unreadable) {
      LOG.warn("searches and backups will lack audit records: {}", Reason.of(unreadable));
    }
    for (var name : VitalFiles.NAMES) {
      if (!name.startsWith("chunks/")) {
        link(name, soundFile(name, sockets));
      }
    }
  }

  private void lock(Path folder) throws IOException {
    locks.add(
        LockFile.tryLock(folder.resolve("lock"))
            .orElseThrow(() -> new IOException("it is in use by another process or node")));
  }

  /** A damaged file may be a key, so it is mended in memory and not on the temporary disk. */
  private Path soundFile(String name, Path inMemory) throws IOException {
    var rescued = VitalFiles.rescue(original, name);
    if (rescued.isEmpty()) {
      return original.data().resolve(name);
    }
    PrivateFile.write(inMemory.resolve(name), rescued.get());
    return inMemory.resolve(name);
  }

  private void link(String name, Path target) throws IOException {
    if (Files.exists(target)) {
      var link = path().resolve(name);
      DurableFile.createFolders(link.resolveSibling(""));
      Files.deleteIfExists(link);
      Files.createSymbolicLink(link, target.toAbsolutePath());
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    if (Files.isDirectory(from)) {
      Files.createDirectory(to);
      for (var file : Folders.list(from)) {
        if (!file.getFileName().toString().matches(LEFT_OUT)) {
          copy(file, to.resolve(file.getFileName()));
        }
      }
      if (Files.exists(to.resolve("CURRENT"))) {
        Files.createFile(to.resolve(RowOptions.NO_COMPACTIONS_FILE));
      }
    } else if (RowFiles.holdsRows(from)) {
      Files.createSymbolicLink(to, from.toAbsolutePath());
    } else if (Files.isRegularFile(from)) {
      copyReadable(new DamagedFile(from), to);
    }
  }

  /** Unreadable sectors become zeros, which the reader of the file finds by its checksums. */
  private static void copyReadable(DamagedFile from, Path to) throws IOException {
    try (var out = Files.newOutputStream(to)) {
      for (long at = 0; at < from.size(); at += COPY_BYTES) {
        out.write(from.read(at, (int) Math.min(COPY_BYTES, from.size() - at)));
      }
    }
  }

  /** Deletes the overlay, but for the audit and access logs of this run. */
  @Override
  public void close() throws IOException {
    try (scratch) {
      if (memory.isPresent()) {
        Folders.delete(memory.get());
      }
      keepLogs();
    } finally {
      for (var lock : locks) {
        lock.close();
      }
    }
  }

  private void keepLogs() throws IOException {
    var logs =
        Folders.list(path()).stream()
            .filter(
                file ->
                    file.getFileName().toString().matches("(audit|access).*\\.log")
                        && file.toFile().length() > 0)
            .toList();
    if (!logs.isEmpty()) {
      var kept = Files.createTempDirectory(scratch.path().resolveSibling(""), "coffer-logs-");
      for (var log : logs) {
        Files.move(log, kept.resolve(log.getFileName()));
      }
      LOG.warn("the audit and access logs of this run are in {}", kept);
    }
  }
}
