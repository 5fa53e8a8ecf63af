package coffer.audit;

import coffer.durable.DurableFile;
import coffer.logfile.PinnedFolder;
import coffer.logfile.RotatingFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The audit logs in one data folder or mirror: the one that was written there, whose id is in the
 * file {@code audit-id}, and {@link AuditCopies}. Only the shelf's thread touches the disk, so that
 * one that hangs holds up nobody for long.
 */
public final class AuditShelf implements AuditHolder, AutoCloseable {
  private static final String ID_FILE = "audit-id";
  private static final int WAITING_MAX = 64;
  private static final int ANSWER_SECONDS_MAX = 10;

  private final Path home;
  private final String nodeId;
  private final boolean written;
  private final BooleanSupplier isThere;
  private final AuditCopies copies;
  private final ThreadPoolExecutor thread;

  private Optional<String> own = Optional.empty();

  /** Returns the shelf of the folder in which a node writes its log. */
  public static AuditShelf ofWriter(Path home, String nodeId) {
    var pinned = new PinnedFolder(home);
    return new AuditShelf(home, nodeId, true, () -> !pinned.isReplaced());
  }

  /**
   * Returns the shelf of a mirror, which has a log of its own if a node has ever run from it.
   *
   * @param isThere whether the mirror is still at this path; may block
   */
  public static AuditShelf ofMirror(Path home, String nodeId, BooleanSupplier isThere) {
    return new AuditShelf(home, nodeId, false, isThere);
  }

  private AuditShelf(Path home, String nodeId, boolean written, BooleanSupplier isThere) {
    this.home = home;
    this.nodeId = nodeId;
    this.written = written;
    this.isThere = isThere;
    copies = new AuditCopies(home);
    thread =
        new ThreadPoolExecutor(
            1,
            1,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(WAITING_MAX),
            Thread.ofPlatform().name("coffer-audit-search").daemon().factory());
    thread.allowCoreThreadTimeOut(true);
  }

  static Optional<String> idIn(Path home) throws IOException {
    try {
      return Optional.of(
              Files.readString(home.resolve(ID_FILE), StandardCharsets.ISO_8859_1).strip())
          .filter(AuditCopies::isId);
    } catch (NoSuchFileException none) {
      return Optional.empty();
    }
  }

  /** Work on the disk. */
  private interface Work<T> {
    T run() throws IOException;
  }

  private <T> CompletableFuture<T> run(Work<T> work) {
    try {
      return CompletableFuture.supplyAsync(
          () -> {
            try {
              open();
              return work.run();
            } catch (IOException failed) {
              throw new UncheckedIOException(failed);
            }
          },
          thread);
    } catch (RejectedExecutionException full) {
      return CompletableFuture.failedFuture(new AuditBusyException());
    }
  }

  private <T> CompletionStage<T> soon(Work<T> work) {
    return run(work).orTimeout(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
  }

  /** An emptied or unmounted folder must not pass for one without records. */
  private void open() throws IOException {
    RotatingFile.setAsideIfUnreadable(home.resolve(ID_FILE), 1);
    var stored = idIn(home);
    if (!isThere.getAsBoolean() || (written && own.isPresent() && stored.isEmpty())) {
      throw new IOException("the audit log in " + home + " is gone");
    }
    if (stored.isEmpty() && (written || !AuditFiles.all(current()).isEmpty())) {
      var id = nodeId + "-" + UUID.randomUUID().toString().substring(0, 8);
      DurableFile.replace(home.resolve(ID_FILE), (id + "\n").getBytes(StandardCharsets.US_ASCII));
      stored = Optional.of(id);
    }
    own = stored;
  }

  private Path current() {
    return home.resolve(AuditFiles.CURRENT);
  }

  private Path log(String id) {
    return own.filter(id::equals).isPresent() ? current() : copies.log(id);
  }

  @Override
  public CompletionStage<List<HeldLog>> logs() {
    return soon(
        () -> {
          var logs = new ArrayList<>(copies.logs());
          if (own.isPresent()) {
            var files = AuditFiles.sizes(AuditFiles.all(current()));
            long retired = AuditHead.retired(home.resolve(AuditHead.FILE));
            logs.add(new HeldLog(own.get(), true, files, retired, 0, 0));
          }
          return logs;
        });
  }

  @Override
  public CompletionStage<byte[]> read(String log, long file, long offset, int length) {
    return soon(
        () -> {
          if (offset < 0 || length < 0 || length > READ_BYTES_MAX) {
            throw new IllegalArgumentException("not a part of an audit file");
          }
          return AuditFiles.read(log(log), file, offset, length);
        });
  }

  @Override
  public CompletionStage<AuditStep> search(String log, AuditQuery query, String from) {
    return run(() -> new AuditHistory(log, log(log)).search(query, from));
  }

  /** Searches the log that was written here. */
  public CompletionStage<AuditStep> searchOwn(AuditQuery query, String from) {
    return run(() -> new AuditHistory(own.orElse(nodeId), current()).search(query, from));
  }

  /** A change of the copies. */
  interface Change<T> {
    T of(AuditCopies copies) throws IOException;
  }

  <T> CompletionStage<T> change(Change<T> change) {
    return soon(() -> change.of(copies));
  }

  /** Bounds the copies by twice the share of the disk that one log may have. */
  CompletionStage<Boolean> prune() {
    return soon(
        () -> {
          copies.prune(2 * AuditLog.shareOf(home));
          return true;
        });
  }

  @Override
  public void close() {
    thread.shutdownNow();
    try {
      var _ = thread.awaitTermination(1, TimeUnit.SECONDS);
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
  }
}
