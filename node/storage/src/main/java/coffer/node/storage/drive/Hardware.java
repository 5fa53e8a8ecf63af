package coffer.node.storage.drive;

import coffer.node.runtime.DiskErrors;
import coffer.node.runtime.Folders;
import coffer.node.storage.disk.Disk;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.drive.DriveStatus.State;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The calls that reach a drive itself. Tests override them with ones that hang or fail. */
class Hardware {

  /** The sizes of a file system. */
  record Space(long totalBytes, long freeBytes) {}

  /** What reads and writes the pieces of the drive at this path. */
  LocalBlobs blobs(Path drive, Disk disk) {
    return disk;
  }

  Space space(Path drive, FileStore fileSystem) throws IOException {
    return new Space(fileSystem.getTotalSpace(), fileSystem.getUsableSpace());
  }

  /** Creates, writes and flushes a file in the folder of the drive's store; none remains. */
  void probe(Path drive, Path store) throws IOException {
    Folders.probe(store);
  }

  /** The same text for all folders on one file system. */
  static String name(FileStore fileSystem, Path folder) throws IOException {
    return fileSystem.name().startsWith("/") || isOnNetwork(fileSystem.name())
        ? fileSystem.name()
        : fileSystem.type() + ":" + Files.getAttribute(folder, "unix:dev");
  }

  /** Whether this {@link #name} has a server in it, as those of NFS and SMB do. */
  static boolean isOnNetwork(String name) {
    return name.startsWith("//") || name.contains(":/");
  }

  /** What a failure says about the drive; empty if it may be sound. */
  static Optional<State> fault(Throwable failure) {
    if (DiskErrors.isShortage(failure)) {
      return Optional.empty();
    }
    boolean refused =
        failure instanceof AccessDeniedException || DiskErrors.isWriteProtected(failure);
    return Optional.of(refused ? State.READ_ONLY : State.FAILING);
  }
}
