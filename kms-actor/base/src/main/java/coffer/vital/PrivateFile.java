package coffer.vital;

import coffer.durable.DurableFile;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reader and writer of small files with secrets: created with mode 0600, replaced atomically. */
public final class PrivateFile {
  private static final Logger LOG = LoggerFactory.getLogger(PrivateFile.class);
  private static final int BLOCK_BYTES = 4096;

  private PrivateFile() {}

  /**
   * Writes or replaces the file durably, with its {@link VitalFile} copy if it has one. Creates its
   * folder if necessary.
   */
  public static void write(Path file, byte[] content) throws IOException {
    var folder = file.toAbsolutePath().getParent();
    if (folder != null) {
      DurableFile.createFolders(folder);
    }
    VitalFile.rewrite(file, content);
  }

  /** As {@link #write}, and overwrites the earlier content as {@link #erase} does. */
  public static void supersede(Path file, byte[] content) throws IOException {
    unlink(partial(file));
    overwriteAfter(file, () -> write(file, content));
  }

  /**
   * Deletes the file and its {@link VitalFile} copy durably, and overwrites its blocks before they
   * are freed. Content that has another name, by a link of either kind, stays. Flash memory and
   * file systems that copy on write may keep it too.
   */
  public static void erase(Path file) throws IOException {
    unlink(partial(file));

    VitalFile.withoutCopy(file, () -> unlink(file));
  }

  /** A crash may have left the file under the name with which it is written. */
  static Path partial(Path file) {
    return file.resolveSibling(file.getFileName() + ".partial");
  }

  static void unlink(Path file) throws IOException {
    overwriteAfter(
        file,
        () -> {
          if (Files.deleteIfExists(file)) {
            DurableFile.forceFolder(file.toAbsolutePath().resolveSibling(""));
          }
        });
  }

  /** The name goes first, while the file is open, so that no crash leaves a key of zeros. */
  static void overwriteAfter(Path file, VitalFile.Change removal) throws IOException {
    var opened = openToOverwrite(file);
    if (opened.isEmpty()) {
      removal.run();
      return;
    }
    try (var old = opened.get()) {
      removal.run();
      try {
        for (long left = old.size(); left > 0; ) {
          left -= old.write(ByteBuffer.allocate((int) Math.min(left, BLOCK_BYTES)));
        }
        old.force(true);
      } catch (IOException failed) {
        warn(file, Reason.of(failed));
      }
    }
  }

  private static Optional<FileChannel> openToOverwrite(Path file) {
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      return Optional.empty();
    }
    try {
      if ((int) Files.getAttribute(file, "unix:nlink") == 1) {
        if (!Files.isWritable(file)) {
          Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        }
        return Optional.of(FileChannel.open(file, StandardOpenOption.WRITE));
      }
      warn(file, "it has another hard link");
    } catch (IOException failed) {
      warn(file, Reason.of(failed));
    }
    return Optional.empty();
  }

  private static void warn(Path file, String reason) {
    LOG.warn("the earlier content of {} stays on its disk: {}", file, reason);
  }

  /**
   * Reads the whole file.
   *
   * @param bytesMax maximum size; a larger file is an error
   */
  public static byte[] read(Path file, int bytesMax) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] content = in.readNBytes(bytesMax + 1);
      if (content.length > bytesMax) {
        throw new IOException(file + " is larger than " + bytesMax + " bytes");
      }
      return content;
    }
  }

  /** Whether only the owner has permissions on the file. */
  public static boolean isOwnerOnly(Path file) throws IOException {
    return EnumSet.of(
            PosixFilePermission.OWNER_READ,
            PosixFilePermission.OWNER_WRITE,
            PosixFilePermission.OWNER_EXECUTE)
        .containsAll(Files.getPosixFilePermissions(file));
  }
}
