package coffer.node.index.checkpoint;

import coffer.durable.DurableFile;
import coffer.node.index.database.FolderSwap;
import coffer.node.runtime.Folders;
import coffer.node.runtime.rocksdb.ManifestFile;
import coffer.node.runtime.rocksdb.RowFiles;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * The replacement of a mirror's database by a checkpoint, atomically under a crash. Tables and blob
 * files never change, so one with the same name, length and time is kept; only new ones are copied,
 * and are verified before they replace anything.
 *
 * @param verifiesKept whether kept files are verified too, and copied again if they are damaged
 * @param proceed is called between steps, and throws to end the copy
 */
public record TableCopy(boolean verifiesKept, Step proceed) {
  private static final int BUFFER_BYTES = 256 << 10;

  /** The log of the mirror shares the drive, and its syncs would wait for more. */
  private static final long UNSYNCED_BYTES_MAX = 8 << 20;

  /** An action on files. */
  public interface Step {
    void run() throws IOException;
  }

  /** Thrown when the original is at fault, not the mirror, which stays as it was. */
  public static final class SourceException extends IOException {
    private static final long serialVersionUID = 1L;

    SourceException(Exception cause) {
      super(Reason.of(cause), cause);
    }
  }

  private interface Read<T> {
    T get() throws IOException;
  }

  private static <T> T ofSource(Read<T> read) throws SourceException {
    try {
      return read.get();
    } catch (IOException failed) {
      throw new SourceException(failed);
    }
  }

  /**
   * Blocks.
   *
   * @param source a checkpoint, or a closed database
   * @param target its parent must exist
   */
  public void run(Path source, Path target) throws IOException {
    proceed.run();
    FolderSwap.finish(source);
    DurableFile.createFolders(target);
    FolderSwap.finish(target);
    var staged = FolderSwap.transfers(target).resolve("mirrored");
    Folders.delete(FolderSwap.transfers(target));
    DurableFile.createFolders(staged);
    var files = ofSource(() -> Folders.list(source));
    for (var file : files) {
      var name = file.getFileName().toString();
      if (RowFiles.holdsRows(file)) {
        stageTable(file, target.resolve(name), staged.resolve(name));
      } else if (name.matches("CURRENT|(MANIFEST|OPTIONS)-\\d+|\\d+\\.log")) {
        copy(file, staged.resolve(name));
      }
    }
    if (!Files.exists(staged.resolve("CURRENT")) || !files.equals(Folders.list(source))) {
      throw new SourceException(new IOException(source + " is gone, or has lost files"));
    }
    if (!ManifestFile.isIntact(staged)) {
      throw ManifestFile.isIntact(source)
          ? new IOException("the MANIFEST in " + staged + " differs from what was written")
          : new SourceException(new IOException("the MANIFEST in " + source + " is damaged"));
    }
    proceed.run();
    FolderSwap.decide(target, staged);
    FolderSwap.finish(target);
  }

  /** Compares the tables and blob files of a closed database with their checksums. Blocks. */
  public void verify(Path database) throws IOException {
    for (var file : Folders.list(database)) {
      proceed.run();
      if (RowFiles.holdsRows(file) && !RowFiles.isIntact(file)) {
        throw new IOException(file + " is damaged");
      }
    }
  }

  private void stageTable(Path file, Path before, Path staged) throws IOException {
    proceed.run();
    var original = ofSource(() -> Files.readAttributes(file, BasicFileAttributes.class));
    if (Files.exists(before)
        && Files.size(before) == original.size()
        && Files.getLastModifiedTime(before).toMillis() == original.lastModifiedTime().toMillis()
        && (!verifiesKept || RowFiles.isIntact(before))) {
      Folders.link(staged, before);
      return;
    }
    copy(file, staged);
    Files.setLastModifiedTime(staged, original.lastModifiedTime());
    if (!RowFiles.isIntact(staged)) {
      throw RowFiles.isIntact(file)
          ? new IOException(staged + " differs from what was written")
          : new SourceException(new IOException(file + " is damaged"));
    }
  }

  /** Copies a file to a new one, durably. */
  public void copy(Path from, Path to) throws IOException {
    var buffer = ByteBuffer.allocate(BUFFER_BYTES);
    try (var in = ofSource(() -> FileChannel.open(from));
        var out =
            FileChannel.open(
                to,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(
                    PosixFilePermissions.fromString("rw-------")))) {
      long unsynced = 0;
      while (ofSource(() -> in.read(buffer.clear())) >= 0) {
        unsynced += buffer.flip().remaining();
        while (buffer.hasRemaining()) {
          out.write(buffer);
        }
        if (unsynced >= UNSYNCED_BYTES_MAX) {
          out.force(false);
          unsynced = 0;
          proceed.run();
        }
      }
      out.force(true);
    }
  }
}
