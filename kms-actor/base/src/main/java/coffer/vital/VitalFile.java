package coffer.vital;

import coffer.durable.DurableFile;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The second copy of a small file that a store cannot do without. {@code NAME.copy} has a version
 * (u8, 1), the content, and the CRC32C of both. All methods block.
 *
 * <p>A copy is erased before its file is replaced or deleted, also by {@link PrivateFile}. So a
 * crash can leave a file without a copy, but never the copy of a secret that has been replaced.
 *
 * <p>Methods with a parameter {@code isIntact} are for formats with a checksum of their own. The
 * others recognize damage by a comparison with the copy: see {@link #isReplacement}.
 */
public final class VitalFile {
  private static final Logger LOG = LoggerFactory.getLogger(VitalFile.class);
  private static final byte VERSION = 1;
  private static final int BYTES_MAX = 4 << 20;
  private static final int OVERHEAD_BYTES = 1 + Integer.BYTES;

  /** Another key, id or certificate differs in at least twice as many bytes. */
  private static final int REPLACED_BYTES_MIN = 16;

  /** Each file has its own lock, so that a drive that hangs does not hold up the others. */
  private static final Map<String, Object> LOCKS = new ConcurrentHashMap<>();

  /** A change of a file. */
  public interface Change {
    void run() throws IOException;
  }

  private VitalFile() {}

  public static Path copyOf(Path file) {
    return file.resolveSibling(file.getFileName() + ".copy");
  }

  /** Whether the file or its copy exists. */
  public static boolean exists(Path file) {
    return Files.exists(file) || Files.exists(copyOf(file));
  }

  /** Writes or replaces the file atomically and durably, and then its copy. */
  public static void write(Path file, byte[] content) throws IOException {
    synchronized (lockOf(file)) {
      withoutCopy(file, () -> DurableFile.replace(file, content));
      writeCopy(file, content, true);
    }
  }

  /** As {@link #write}, but a file that has no copy gets none. */
  static void rewrite(Path file, byte[] content) throws IOException {
    synchronized (lockOf(file)) {
      if (Files.exists(copyOf(file))) {
        write(file, content);
      } else {
        DurableFile.replace(file, content);
      }
    }
  }

  /** Erases the copy, and then replaces or deletes the file. */
  public static void withoutCopy(Path file, Change change) throws IOException {
    synchronized (lockOf(file)) {
      PrivateFile.unlink(PrivateFile.partial(copyOf(file)));
      PrivateFile.unlink(copyOf(file));
      change.run();
    }
  }

  /** Deletes the copy and the file, as far as they exist. */
  public static void delete(Path file) throws IOException {
    withoutCopy(file, () -> Files.deleteIfExists(file));
  }

  /**
   * Changes a file in place, which needs no free space. Its reader must cope with a copy that a
   * crash has left behind.
   *
   * @param flushesCopy false saves an fsync, and lets a power failure leave the copy several
   *     changes behind
   */
  public static void update(
      Path file, Predicate<byte[]> isIntact, boolean flushesCopy, Change change)
      throws IOException {
    synchronized (lockOf(file)) {
      mend(file, isIntact);
      change.run();
      writeCopy(file, PrivateFile.read(file, BYTES_MAX), flushesCopy);
    }
  }

  /**
   * Brings the copy up to date with a file that the caller has used, and so knows to be right. A
   * file that is missing or is a symbolic link loses its copy: the operator keeps it elsewhere.
   */
  public static void protect(Path file) throws IOException {
    protect(file, _ -> true);
  }

  /** As {@link #protect(Path)}, but leaves the copy of a damaged file alone. */
  public static void protect(Path file, Predicate<byte[]> isIntact) throws IOException {
    synchronized (lockOf(file)) {
      if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
        unprotect(file);
        return;
      }
      var content = PrivateFile.read(file, BYTES_MAX);
      if (isIntact.test(content) && !Arrays.equals(content, readCopy(file).orElse(null))) {
        unprotect(file);
        writeCopy(file, content, true);
      }
    }
  }

  /** Erases the copy. */
  public static void unprotect(Path file) throws IOException {
    withoutCopy(file, () -> {});
  }

  /** Reads the file, or its copy if the file is damaged. Writes nothing. */
  public static byte[] read(Path file) throws IOException {
    return orOwnContent(rescue(file), file);
  }

  /** As {@link #read(Path)}. Without a sound copy, the result may be damaged. */
  public static byte[] read(Path file, Predicate<byte[]> isIntact) throws IOException {
    return orOwnContent(rescue(file, isIntact), file);
  }

  private static byte[] orOwnContent(Optional<byte[]> rescued, Path file) throws IOException {
    return rescued.isPresent() ? rescued.get() : PrivateFile.read(file, BYTES_MAX);
  }

  /** Restores the file from its copy if it is missing, unreadable or damaged. */
  public static void mend(Path file) throws IOException {
    synchronized (lockOf(file)) {
      restore(file, rescue(file));
    }
  }

  public static void mend(Path file, Predicate<byte[]> isIntact) throws IOException {
    synchronized (lockOf(file)) {
      restore(file, rescue(file, isIntact));
    }
  }

  private static void restore(Path file, Optional<byte[]> rescued) throws IOException {
    if (rescued.isPresent()) {
      // A key with one flipped bit is still a secret, so the damaged blocks are overwritten.
      PrivateFile.overwriteAfter(file, () -> DurableFile.replace(file, rescued.get()));
      LOG.warn("{} was missing or damaged, and is restored from its copy: check the disk", file);
    }
  }

  /** The content of the copy, if that is sound and the file is missing, unreadable or damaged. */
  public static Optional<byte[]> rescue(Path file) {
    return rescue(
        file,
        _ -> false,
        (content, copy) -> Arrays.equals(content, copy) || isReplacement(content, copy));
  }

  public static Optional<byte[]> rescue(Path file, Predicate<byte[]> isIntact) {
    return rescue(file, isIntact, Arrays::equals);
  }

  /**
   * The file is read before its copy, so that a deletion by another process is not taken for a
   * loss.
   */
  private static Optional<byte[]> rescue(
      Path file, Predicate<byte[]> isIntact, BiPredicate<byte[], byte[]> prevailsOverCopy) {
    if (Files.isSymbolicLink(file) || Files.isDirectory(file)) {
      return Optional.empty();
    }
    try {
      var content = PrivateFile.read(file, BYTES_MAX);
      return isIntact.test(content)
          ? Optional.empty()
          : readCopy(file).filter(copy -> !prevailsOverCopy.test(content, copy));
    } catch (AccessDeniedException notDamage) {
      return Optional.empty();
    } catch (IOException missingOrUnreadable) {
      return readCopy(file);
    }
  }

  /**
   * Whether the content may be something that an operator has put there, such as another store's
   * key, which must not be overwritten. Flipped bits, erased bytes and a lost end bring no new
   * content.
   */
  private static boolean isReplacement(byte[] content, byte[] copy) {
    return IntStream.range(0, content.length)
            .filter(at -> content[at] != 0 && content[at] != (byte) 0xff)
            .filter(at -> at >= copy.length || content[at] != copy[at])
            .count()
        >= REPLACED_BYTES_MIN;
  }

  /** The content of the second copy; empty if there is none, or it is damaged. */
  public static Optional<byte[]> readCopy(Path file) {
    try {
      var stored = PrivateFile.read(copyOf(file), BYTES_MAX + OVERHEAD_BYTES);
      if (stored.length < OVERHEAD_BYTES) {
        return Optional.empty();
      }
      var content = Arrays.copyOfRange(stored, 1, stored.length - Integer.BYTES);
      return Arrays.equals(stored, encode(content)) ? Optional.of(content) : Optional.empty();
    } catch (IOException missingOrUnreadable) {
      return Optional.empty();
    }
  }

  /** A failure is only logged, since the file itself is written. */
  private static void writeCopy(Path file, byte[] content, boolean flushes) {
    var copy = copyOf(file);
    try {
      if (!overwrite(copy, encode(content), flushes)) {
        Files.deleteIfExists(copy);
        DurableFile.replace(copy, encode(content));
      }
    } catch (IOException failed) {
      LOG.warn("cannot write {}: {}", copy, Reason.of(failed));
    }
  }

  private static boolean overwrite(Path copy, byte[] stored, boolean flushes) {
    try (var out = FileChannel.open(copy, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
      boolean written =
          out.size() == stored.length && out.write(ByteBuffer.wrap(stored)) == stored.length;
      if (written && flushes) {
        out.force(false);
      }
      return written;
    } catch (IOException missingOrUnwritable) {
      return false;
    }
  }

  private static byte[] encode(byte[] content) {
    var stored = ByteBuffer.allocate(content.length + OVERHEAD_BYTES).put(VERSION).put(content);
    var crc = new CRC32C();
    crc.update(stored.array(), 0, stored.position());
    return stored.putInt((int) crc.getValue()).array();
  }

  /**
   * The key has the folder's inode, since a new drive may be mounted in place of one that hangs.
   */
  private static Object lockOf(Path file) {
    try {
      var folder = Files.getAttribute(file.toAbsolutePath().resolveSibling(""), "fileKey");
      return LOCKS.computeIfAbsent(folder + "/" + file.getFileName(), _ -> new Object());
    } catch (IOException noFolder) {
      return new Object();
    }
  }
}
