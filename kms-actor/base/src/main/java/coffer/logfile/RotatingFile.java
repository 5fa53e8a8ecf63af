package coffer.logfile;

import coffer.durable.DurableFile;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A log file to which lines are appended. When it is full or old, it gets another name and a new
 * one begins. Other programs may rename, delete or truncate it too, as logrotate does. For one
 * thread.
 */
public final class RotatingFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RotatingFile.class);
  private static final Duration ROTATION_RETRY = Duration.ofMinutes(1);

  private final Path path;
  private final Optional<PinnedFolder> folder;
  private final Rotation rotation;
  private final FullFiles fullFiles;
  private final InstantSource clock;

  private FileChannel file;
  private @Nullable Object fileKey;
  private Instant created;
  private Instant rotationFailed = Instant.MIN;

  /** The full files beside the current one. */
  public interface FullFiles {

    /** The name that the current file gets now. */
    Path next() throws IOException;

    /** All of them, oldest first. */
    List<Path> list() throws IOException;

    /** The limit of all of them together. The newest stays in any case. */
    default long bytesMax() {
      return Long.MAX_VALUE;
    }

    /** Called before the oldest file is deleted. */
    default void beforeDeletion(Path oldest) throws IOException {}
  }

  /**
   * @param pinned whether it keeps to its open file while another folder is in the place of its own
   */
  public RotatingFile(
      Path path, boolean pinned, Rotation rotation, FullFiles fullFiles, InstantSource clock)
      throws IOException {
    this.path = path;
    folder = pinned ? Optional.of(PinnedFolder.around(path)) : Optional.empty();
    this.rotation = rotation;
    this.fullFiles = fullFiles;
    this.clock = clock;
    file = openCurrent();
    fileKey = keyOf(path);
    created =
        file.size() == 0
            ? clock.instant()
            : Files.readAttributes(path, BasicFileAttributes.class).creationTime().toInstant();
  }

  /** Opens a file, and creates it readable by its owner only. */
  public static FileChannel open(Path path, StandardOpenOption... more) throws IOException {
    var options = new HashSet<>(Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE));
    options.addAll(Arrays.asList(more));
    boolean posix =
        Files.getFileStore(path.toAbsolutePath().getParent()).supportsFileAttributeView("posix");
    return posix
        ? FileChannel.open(
            path,
            options,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
        : FileChannel.open(path, options);
  }

  private FileChannel openCurrent() throws IOException {
    setAsideIfUnreadable(path, 1);
    endLastLine();
    return open(path, StandardOpenOption.APPEND);
  }

  /**
   * Renames a file to {@code NAME.unreadable-TIME} if its end has a bad sector, where nothing can
   * be appended. The rest of it stays for the operator.
   */
  public static void setAsideIfUnreadable(Path path, int tailBytes) throws IOException {
    if (!Files.isRegularFile(path)) {
      return;
    }
    try (var in = Files.newInputStream(path)) {
      in.skipNBytes(Math.max(0, Files.size(path) - tailBytes));
      var _ = in.readNBytes(tailBytes);
    } catch (FileSystemException | ClosedChannelException notDamage) {
      throw notDamage;
    } catch (IOException unreadable) {
      var aside =
          path.resolveSibling(path.getFileName() + ".unreadable-" + System.currentTimeMillis());
      Files.move(path, aside);
      LOG.error(
          "{} cannot be read, and is set aside as {}: {}", path, aside, Reason.of(unreadable));
    }
  }

  /** A power failure may have cut the last line. */
  private void endLastLine() throws IOException {
    if (!Files.exists(path) || Files.size(path) == 0) {
      return;
    }
    try (var last = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      var end = ByteBuffer.allocate(1);
      last.read(end, last.size() - 1);
      if (end.get(0) != '\n') {
        last.write(ByteBuffer.wrap(new byte[] {'\n'}), last.size());
      }
    }
  }

  private static @Nullable Object keyOf(Path path) throws IOException {
    try {
      return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    } catch (NoSuchFileException moved) {
      return null;
    }
  }

  /**
   * Appends whole lines.
   *
   * @throws IOException when none of them could be written
   */
  public void append(byte[] lines) throws IOException {
    reopenIfMoved();
    long size = file.size();
    try {
      for (var left = ByteBuffer.wrap(lines); left.hasRemaining(); ) {
        file.write(left);
      }
    } catch (IOException failed) {
      // On a full disk a part may have been written.
      file.truncate(size);
      setAsideIfUnreadable(path, 1);
      throw failed;
    }
  }

  private void reopenIfMoved() throws IOException {
    if (!Objects.equals(keyOf(path), fileKey)
        && folder.filter(PinnedFolder::isReplaced).isEmpty()) {
      replace();
    }
  }

  private void replace() throws IOException {
    var next = openCurrent();
    file.close();
    file = next;
    fileKey = keyOf(path);
    created = clock.instant();
  }

  /** Begins a new file if this one is full or old. Failures are logged, and tried again later. */
  public void rotateIfDue() {
    try {
      if (isDue()) {
        file.force(true);
        Files.move(path, fullFiles.next());
        replace();
        DurableFile.forceFolder(path.toAbsolutePath().resolveSibling(""));
        deleteOldest();
      }
    } catch (IOException failed) {
      rotationFailed = clock.instant();
      LOG.error("cannot begin a new file after {}", path, failed);
    }
  }

  private boolean isDue() throws IOException {
    var now = clock.instant();
    boolean old = rotation.age().isPositive() && created.plus(rotation.age()).isBefore(now);
    return (old || file.size() >= rotation.size())
        && rotationFailed.plus(ROTATION_RETRY).isBefore(now);
  }

  private void deleteOldest() throws IOException {
    var full = fullFiles.list();
    int filesMax = rotation.keptFiles() == 0 ? full.size() : rotation.keptFiles();
    int kept = 0;
    long bytes = 0;
    for (var newest : full.reversed()) {
      bytes += newest.toFile().length();
      if (kept == filesMax || (kept > 0 && bytes > fullFiles.bytesMax())) {
        break;
      }
      kept++;
    }
    for (var oldest : full.subList(0, full.size() - kept)) {
      fullFiles.beforeDeletion(oldest);
      Files.delete(oldest);
    }
  }

  @Override
  public void close() throws IOException {
    try (var last = file) {
      last.force(true);
    }
  }
}
