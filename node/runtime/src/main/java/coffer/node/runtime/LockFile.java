package coffer.node.runtime;

import coffer.durable.FolderOwner;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** An exclusive lock on a file, against other processes and other nodes in this one. */
public final class LockFile implements AutoCloseable {
  /**
   * By inode. A held file is not opened again, since closing it would release the lock: see
   * fcntl(2).
   */
  private static final Map<Object, LockFile> HELD = new ConcurrentHashMap<>();

  private final Object inode;
  private volatile @Nullable FileChannel channel;

  private LockFile(Object inode) {
    this.inode = inode;
  }

  /**
   * Locks the file, which is created if it is missing; empty if it is locked already. A read-only
   * file system allows only a shared lock, which keeps out a writer that uses another mount.
   */
  public static Optional<LockFile> tryLock(Path file) throws IOException {
    try {
      return tryLock(file, false);
    } catch (IOException failed) {
      if (!DiskErrors.isReadOnly(failed)) {
        throw failed;
      }
      return Files.exists(file) ? tryLock(file, true) : Optional.of(new LockFile(file));
    }
  }

  private static Optional<LockFile> tryLock(Path file, boolean shared) throws IOException {
    var lock = new LockFile(inodeOf(file));
    if (HELD.putIfAbsent(lock.inode, lock) != null) {
      return Optional.empty();
    }
    boolean locked = false;
    try {
      var opened =
          FileChannel.open(file, shared ? StandardOpenOption.READ : StandardOpenOption.WRITE);
      lock.channel = opened;
      locked = opened.tryLock(0, Long.MAX_VALUE, shared) != null;
    } catch (OverlappingFileLockException held) {
      // By other code in this process.
    } finally {
      if (!locked) {
        lock.close();
      }
    }
    return locked ? Optional.of(lock) : Optional.empty();
  }

  private static Object inodeOf(Path file) throws IOException {
    try {
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      FolderOwner.giveToStore(file);
    } catch (FileAlreadyExistsException kept) {
      // The file outlasts its locks.
    }
    return Objects.requireNonNull(Files.readAttributes(file, BasicFileAttributes.class).fileKey());
  }

  @Override
  public void close() throws IOException {
    try {
      if (channel != null) {
        channel.close();
      }
    } finally {
      HELD.remove(inode, this);
    }
  }
}
