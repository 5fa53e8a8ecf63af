package coffer.node.folder.mirror;

import coffer.node.config.MirrorPaths;
import coffer.node.config.StartException;
import coffer.node.runtime.LockFile;
import coffer.stage.Reason;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The thread that reads and writes the roster of one drive, so that callers can give up on a drive
 * that hangs. It also holds the drive's lock.
 */
final class DriveThread {
  private final Path path;
  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(
          0,
          1,
          5,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().name("coffer-roster").daemon().factory());
  private volatile CompletableFuture<?> last = CompletableFuture.completedFuture(true);
  private final AtomicReference<@Nullable LockFile> lock = new AtomicReference<>();

  private volatile Optional<Object> lockedInode = Optional.empty();

  DriveThread(Path path) {
    this.path = path;
  }

  Path path() {
    return path;
  }

  /** The result of a task, which has a limit from the moment at which it was handed over. */
  record Answer<T>(CompletableFuture<T> result, long since) {
    /**
     * Blocks.
     *
     * @throws IOException when the task has failed, or has not ended within the limit
     */
    T within(Duration limit) throws IOException {
      long left = Math.max(0, since + limit.toNanos() - System.nanoTime());
      try {
        return result.isDone()
            ? result.join()
            : result.copy().orTimeout(left, TimeUnit.NANOSECONDS).join();
      } catch (CompletionException failed) {
        throw switch (failed.getCause()) {
          case IOException known -> known;
          case TimeoutException _ ->
              new IOException("it did not answer within " + limit.toMillis() + " ms");
          case null, default -> new IOException(Reason.of(failed), failed);
        };
      }
    }
  }

  /** Runs a task behind those before it. Callers stop asking a drive that has not answered. */
  synchronized <T> Answer<T> ask(Callable<T> task) {
    var result = new CompletableFuture<T>();
    last = result;
    thread.execute(
        () -> {
          try {
            result.complete(task.call());
          } catch (Exception failed) {
            result.completeExceptionally(failed);
          }
        });
    return new Answer<>(result, System.nanoTime());
  }

  boolean isBusy() {
    return !last.isDone();
  }

  /** Takes the lock of a drive that has a roster, in a task; false if another process has it. */
  boolean lock() throws IOException {
    close(lock.getAndSet(null));
    var taken = LockFile.tryLock(lockFile());
    taken.ifPresent(lock::set);
    lockedInode = Optional.of(Occupant.inode(lockFile()));
    return taken.isPresent();
  }

  /** Notices, in a task, that a copy has taken the place of the drive whose files are open. */
  void requireSame() throws IOException {
    if (lockedInode.isPresent() && !lockedInode.get().equals(Occupant.inode(lockFile()))) {
      throw new IOException("a copy or a snapshot has taken its place");
    }
  }

  StartException inUse() {
    return new StartException(
        "the drive " + path + " is in use by another process: stop the node that uses it");
  }

  /** Releases the lock, even while a task hangs, and again behind that task. */
  Answer<Boolean> unlock() {
    if (!isBusy()) {
      return ask(() -> close(lock.getAndSet(null)));
    }
    var held = lock.getAndSet(null);
    var _ = ask(() -> close(lock.getAndSet(null)));
    return new DriveThread(path).ask(() -> close(held));
  }

  private static boolean close(@Nullable LockFile held) throws IOException {
    if (held != null) {
      held.close();
    }
    return true;
  }

  /** Deletes roster and lock, in a task. */
  boolean erase() throws IOException {
    VitalFile.delete(MirrorPaths.roster(path));
    return Files.deleteIfExists(lockFile());
  }

  private Path lockFile() {
    return path.resolve("roster.lock");
  }
}
