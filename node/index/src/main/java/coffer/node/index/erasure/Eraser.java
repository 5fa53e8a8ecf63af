package coffer.node.index.erasure;

import coffer.node.index.conversion.ConversionProgress;
import coffer.node.index.database.TableErasure;
import coffer.node.index.record.ErasureScope;
import coffer.node.index.row.RowKeys;
import coffer.node.runtime.Waiter;
import coffer.stage.Backoff;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The worker that carries out the requests for erasure on this node: in tables and blob files,
 * logs, checkpoints and mirrors, in that order. It sleeps until a request arrives, or until the
 * rows of a group are replaced. Once the rows of an earlier release are encrypted, it erases their
 * plaintext in the same way.
 */
public final class Eraser implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Eraser.class);
  private static final Backoff POLLS = new Backoff(Duration.ofMillis(5), Duration.ofMillis(500));

  /** The status names the cause of a wait that takes longer. */
  private static final Duration LONG_WAIT = Duration.ofSeconds(3);

  /**
   * Any tenant can delete key material, so the worker rests this many times as long as it worked.
   */
  private static final int REST_FACTOR = 4;

  private static final Duration REST_MAX = Duration.ofHours(1);
  private static final Duration LEVEL_POLL = Duration.ofSeconds(2);
  private static final Duration STOP_WAIT = Duration.ofSeconds(2);

  private final Erasures erasures;
  private final List<ErasedGroup> groups;
  private final Checkpoints checkpoints;
  private final Mirrors mirrors;
  private final BooleanSupplier logsEncrypted;
  private final Worker worker;

  // Used by the worker alone, by System.nanoTime.
  private long restsUntil = System.nanoTime();
  private long longWaitsNanos;

  /** The mirrors of a standalone node. */
  @FunctionalInterface
  public interface Mirrors {
    /** Replaces their tables by the node's present ones, and deletes their logs up to there. */
    void erase(Waiter waiter) throws IOException;
  }

  private Eraser(
      Erasures erasures,
      List<ErasedGroup> groups,
      Path data,
      Mirrors mirrors,
      BooleanSupplier logsEncrypted,
      Workers workers) {
    this.logsEncrypted = logsEncrypted;
    this.erasures = erasures;
    this.groups = groups;
    this.mirrors = mirrors;
    checkpoints = new Checkpoints(data);
    worker = workers.add("erasure of deleted keys", this::run);
  }

  /**
   * @param groups the region first
   * @param data the folder that the node runs from
   * @param logsEncrypted whether all nodes can read encrypted entries. Until then new plaintext
   *     arrives in the logs, so that erasing the old would be in vain
   */
  public static Eraser start(
      Erasures erasures,
      List<ErasedGroup> groups,
      Path data,
      Mirrors mirrors,
      BooleanSupplier logsEncrypted,
      Workers workers) {
    var eraser = new Eraser(erasures, groups, data, mirrors, logsEncrypted, workers);
    var keys = RowKeys.keyRing(ErasureScope.KEYS.rowId());
    var rows = RowKeys.keyRing(ErasureScope.ROWS.rowId());
    groups
        .getFirst()
        .rows()
        .onApply(
            changes -> {
              if (changes.has(keys) || changes.has(rows)) {
                eraser.worker.wake();
              }
            });
    groups.forEach(group -> group.rows().onReload(eraser.worker::wake));
    groups.forEach(group -> group.rows().onConversion(eraser.worker::wake));
    if (erasures.status().isPresent() || eraser.hasPlaintext()) {
      eraser.worker.wake();
    }
    return eraser;
  }

  private boolean hasPlaintext() {
    return groups.stream().anyMatch(group -> isUnerased(group.rows().conversion()));
  }

  private static boolean isUnerased(ConversionProgress conversion) {
    return conversion.stage() == ConversionProgress.Stage.ERASING;
  }

  private Duration run() throws IOException {
    var wanted =
        new TableErasure.Mark(
            erasures.requested(ErasureScope.KEYS), erasures.requested(ErasureScope.ROWS));
    publish("");
    var done = progress("");
    boolean plaintextDue = logsEncrypted.getAsBoolean() && hasPlaintext();
    if (done.rows() == wanted.rows() && !plaintextDue) {
      if (done.keys() == wanted.keys()) {
        return hasPlaintext() ? LEVEL_POLL : Worker.IDLE;
      }
      var rest = Duration.ofNanos(restsUntil - System.nanoTime());
      if (rest.isPositive()) {
        return rest;
      }
    }
    long begun = System.nanoTime();
    longWaitsNanos = 0;
    erase(wanted, plaintextDue);
    long ended = System.nanoTime();
    restsUntil =
        ended + Math.min(REST_FACTOR * (ended - begun - longWaitsNanos), REST_MAX.toNanos());
    LOG.info(
        "erased deleted keys and rows from the files of the index in {} ms",
        TimeUnit.NANOSECONDS.toMillis(ended - begun));
    return Duration.ZERO;
  }

  private void erase(TableErasure.Mark wanted, boolean plaintextDue) throws IOException {
    var converted = new ArrayList<Runnable>();
    var erased = new ArrayList<TableErasure>();
    for (var group : groups) {
      var tables = group.rows().erasure(this::await);
      var mark = tables.mark();
      var conversion = group.rows().conversion();
      boolean plaintext = plaintextDue && isUnerased(conversion);
      if (plaintext) {
        converted.add(() -> group.rows().plaintextErased(conversion));
      }
      if (plaintext || mark.rows() != wanted.rows()) {
        group.catchUp(this::await);
        tables.eraseAll();
      } else if (group.equals(groups.getFirst()) && mark.keys() != wanted.keys()) {
        tables.erase(RowKeys.KEY_RING);
      } else {
        continue;
      }
      group.rows().vitalRows().erase();
      group.eraseLog(this::await);
      erased.add(tables);
    }
    checkpoints.awaitRelease(this::await);
    mirrors.erase(this::await);
    for (var tables : erased) {
      tables.setMark(wanted);
    }
    converted.forEach(Runnable::run);
  }

  private Erasures.Progress progress(String waitsFor) throws IOException {
    var marks = new ArrayList<TableErasure.Mark>();
    for (var group : groups) {
      marks.add(group.rows().erasure(this::await).mark());
    }
    long rows = marks.stream().mapToLong(TableErasure.Mark::rows).min().orElseThrow();
    return new Erasures.Progress(marks.getFirst().keys(), rows, waitsFor);
  }

  private void publish(String waitsFor) throws IOException {
    erasures.publish(progress(waitsFor)).toCompletableFuture().join();
  }

  private void await(String cause, Waiter.Condition condition) throws IOException {
    long begun = System.nanoTime();
    boolean named = false;
    for (int polls = 0; !worker.isStopped(); polls++) {
      if (condition.holds()) {
        if (named) {
          longWaitsNanos += System.nanoTime() - begun;
          Worker.survive(() -> publish(""));
        }
        return;
      }
      if (!named && System.nanoTime() - begun > LONG_WAIT.toNanos()) {
        named = true;
        Worker.recordPosition("waits for " + cause);
        Worker.survive(() -> publish(cause));
      }
      LockSupport.parkNanos(POLLS.pause(polls).toNanos());
    }
    throw new IOException("the node is stopping");
  }

  /** Does not interrupt the worker, since that would close the file of a log. Blocks briefly. */
  @Override
  public void close() {
    worker.stop();
    worker.awaitEnd(STOP_WAIT);
  }
}
