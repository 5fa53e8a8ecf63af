package coffer.node.storage.drive;

import coffer.kms.stage.Reason;
import coffer.node.storage.disk.Disk;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.drive.DriveStatus.State;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Stream;

/** The calls that reach a drive itself. Tests override them with ones that hang or fail. */
class Hardware {
  private static final int PROBE_BYTES = 4096;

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
    try (var file =
        FileChannel.open(
            store.resolve("probe"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE)) {
      file.write(ByteBuffer.allocate(PROBE_BYTES));
      file.force(false);
    }
  }

  /** The same text for all folders on one file system. */
  static String name(FileStore fileSystem, Path folder) throws IOException {
    return fileSystem.name().startsWith("/")
        ? fileSystem.name()
        : fileSystem.type() + ":" + Files.getAttribute(folder, "unix:dev");
  }

  /** What a failure says about the drive; empty if it may be sound. Java has only the text. */
  static Optional<State> fault(Throwable failure) {
    var text = Reason.of(failure);
    if (Stream.of("No space left", "quota exceeded", "Too many open files")
        .anyMatch(text::contains)) {
      return Optional.empty();
    }
    boolean refused =
        failure instanceof AccessDeniedException
            || text.contains("Read-only file system")
            || text.contains("Operation not permitted");
    return Optional.of(refused ? State.READ_ONLY : State.FAILING);
  }
}
