package coffer.node.object.filesystem;

import coffer.stage.Reason;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads that wait for file systems, which may be slow or remote. */
final class FileThreads implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FileThreads.class);
  private static final int THREADS = 16;
  private static final int WAITING_MAX = 4_096;

  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          THREADS,
          THREADS,
          10,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(WAITING_MAX),
          Thread.ofPlatform().name("files-", 1).daemon().factory());

  FileThreads() {
    threads.allowCoreThreadTimeOut(true);
  }

  /** A call to the file system. */
  interface Call<T> {
    T get() throws IOException;
  }

  /** Makes a call on one of the threads; fails with StoreException, SlowDown if too many wait. */
  <T> CompletionStage<T> run(Call<T> call) {
    try {
      return CompletableFuture.supplyAsync(() -> checked(call), threads);
    } catch (RejectedExecutionException full) {
      return CompletableFuture.failedFuture(new StoreException(Failure.BUSY));
    }
  }

  private static <T> T checked(Call<T> call) {
    try {
      return call.get();
    } catch (IOException failed) {
      throw refusal(failed);
    }
  }

  private static StoreException refusal(IOException failed) {
    if (failed instanceof AccessDeniedException) {
      return new StoreException(
          Failure.FORBIDDEN, "Access Denied: the file system does not permit it to this node.");
    }
    var reason = failed instanceof FileSystemException known ? known.getReason() : null;
    LOG.warn("a file system failed: {}", reason == null ? Reason.kind(failed) : reason);
    return new StoreException(
        Failure.UNAVAILABLE,
        "The file system failed" + (reason == null ? "." : ": " + reason + "."));
  }

  @Override
  public void close() {
    threads.shutdown();
  }
}
