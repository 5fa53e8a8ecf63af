package coffer.node.storage.drive;

import coffer.node.peer.partition.Catalogue;
import coffer.node.runtime.DiskErrors;
import coffer.node.runtime.dispatch.SerialExecutor;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.disk.Disk;
import coffer.node.storage.disk.LocalBlobs;
import coffer.stage.Reason;
import coffer.stage.StageFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store of a drive, from when it enters service until it leaves. It knows the calls in
 * progress, so that none waits for ever: a call that the drive does not answer fails with CLOSED.
 */
final class OpenDrive {
  private static final Logger LOG = LoggerFactory.getLogger(OpenDrive.class);

  /**
   * The factor by which the timeout for a hang grows while the drive answers other calls. Such a
   * drive is probably only busy.
   */
  private static final int BUSY_PATIENCE = 4;

  /**
   * The number of calls that count as a backlog once each has waited for half of the stall timeout.
   */
  private static final int BACKLOG_CALLS = 4;

  /**
   * The number of drives that must answer promptly before uploads leave out a slow one. Two are
   * enough, because two copies are a quorum.
   */
  private static final int PROMPT_MIN = 2;

  private static final int QUESTIONS_MAX = 4;
  private static final int PART = 32;

  /** How a call waits. The catalogue may take minutes for an audit, which is no sign of a hang. */
  enum Manner {
    /** The call waits until the drive is taken out of service. */
    WORK(true, true),
    /**
     * As WORK, for a client's request. While the drive {@link #lags}, the call fails after the
     * stall timeout.
     */
    REQUEST(true, true),
    /** The call fails as soon as the drive stalls. */
    TRY(true, false),
    /** As TRY, for the catalogue. */
    LOOKUP(false, false),
    /** As WORK, for the catalogue. */
    LIST(false, true);

    private final boolean showsHangs;
    private final boolean patient;

    Manner(boolean showsHangs, boolean patient) {
      this.showsHangs = showsHangs;
      this.patient = patient;
    }
  }

  /** Compared by identity, as its future is. */
  private record Call(Manner manner, long since, CompletableFuture<?> result) {}

  final Drive drive;
  final Disk disk;
  final LocalBlobs blobs;

  /** The folder of the store. */
  final Path store;

  /** Completes when the store is closed, which on a hung drive is never. */
  final CompletableFuture<Void> closed = new CompletableFuture<>();

  private final DriveSet set;
  private final AutoCloseable lock;
  private final Set<Call> calls = ConcurrentHashMap.newKeySet();
  private final List<SerialExecutor> questions =
      Stream.generate(SerialExecutor::new).limit(QUESTIONS_MAX).toList();
  private final AtomicInteger asked = new AtomicInteger();
  private final Executor audits = new SerialExecutor();

  private volatile long answeredAt;
  private volatile long stalledUntil = -1;
  private volatile boolean slow;
  private volatile boolean prompt;
  private volatile boolean lagging;
  private volatile boolean stalled;
  private volatile boolean ended;

  OpenDrive(Drive drive, DriveSet set, Disk disk, Path store, AutoCloseable lock) {
    this.drive = drive;
    this.set = set;
    this.disk = disk;
    this.store = store;
    this.lock = lock;
    disk.times().name(drive.name());
    blobs = set.hardware.blobs(drive.folder.path(), disk);
    answeredAt = set.time();
    blobs.catalogue().onCorrection(set::corrected);
    disk.onChange(drive.watch::wake);
  }

  /**
   * Calls the store.
   *
   * @param piece what the call is about, for the count of errors
   */
  <T extends @Nullable Object> CompletableFuture<T> call(
      Manner manner, String piece, Function<LocalBlobs, CompletionStage<T>> work) {
    var result = new CompletableFuture<T>();
    var call = new Call(manner, set.time(), result);
    calls.add(call);
    if (ended || stalled && !manner.patient) {
      calls.remove(call);
      return CompletableFuture.failedFuture(away());
    }
    CompletionStage<T> stage;
    try {
      stage = work.apply(blobs);
    } catch (RuntimeException refused) {
      stage = CompletableFuture.failedStage(refused);
    }
    var _ =
        stage.whenComplete(
            (value, failure) -> {
              calls.remove(call);
              if (failure == null) {
                answeredAt = set.time();
                result.complete(value);
              } else {
                failed(piece, StageFailure.cause(failure));
                result.completeExceptionally(StageFailure.cause(failure));
              }
            });
    return result;
  }

  /**
   * As {@link #call}, for a few pieces at a time: a rotating disk that works through a long list
   * would look like one that hangs.
   */
  <T extends @Nullable Object> CompletableFuture<List<T>> callInParts(
      Manner manner,
      List<String> ids,
      BiFunction<LocalBlobs, List<String>, CompletionStage<T>> work) {
    var answers = new ArrayList<T>();
    var done = CompletableFuture.<Void>completedFuture(null);
    for (int from = 0; from < ids.size(); from += PART) {
      var part = ids.subList(from, Math.min(ids.size(), from + PART));
      // One bad sector can fail many calls for lists of pieces. They all count as failures of one
      // piece, so that they do not take the drive out of service.
      var piece = ids.size() == 1 ? ids.getFirst() : "";
      done =
          done.thenCompose(_ -> call(manner, piece, local -> work.apply(local, part)))
              .thenAccept(answers::add);
    }
    return done.thenApply(_ -> answers);
  }

  private void failed(String piece, Throwable failure) {
    if (!is(Kind.BUSY, failure)) {
      answeredAt = set.time();
    }
    if (is(Kind.DAMAGED, failure) && DiskErrors.isIoError(failure)
        || is(Kind.FAILED, failure) && disk.fault().isPresent()) {
      drive.countError();
    } else if (is(Kind.FAILED, failure) && !ended) {
      drive.failed(piece, failure);
    } else if (is(Kind.FULL, failure)) {
      drive.watch.wake();
    }
  }

  /** Why the store takes no writes, if so. */
  Optional<Finding> writeFault() {
    return disk.fault().map(reason -> Finding.fault(DriveStatus.State.READ_ONLY, reason));
  }

  /** Asks the catalogue on a thread of this drive. */
  <T> CompletableFuture<T> ask(Function<Catalogue, T> question) {
    return ask(questions.get(Math.floorMod(asked.getAndIncrement(), QUESTIONS_MAX)), question);
  }

  CompletableFuture<Catalogue.Totals> audit() {
    return ask(
        audits,
        catalogue -> {
          catalogue.audit();
          return catalogue.totals();
        });
  }

  private <T> CompletableFuture<T> ask(Executor thread, Function<Catalogue, T> question) {
    return call(
        Manner.LIST,
        "",
        local -> CompletableFuture.supplyAsync(() -> question.apply(local.catalogue()), thread));
  }

  static boolean is(Kind kind, Throwable failure) {
    return StageFailure.cause(failure) instanceof ChunkStoreException failed
        && failed.kind() == kind;
  }

  /** Whether a call has been waiting for long. */
  boolean isSlow() {
    return slow;
  }

  /**
   * Whether it has a backlog while other drives answer at once. Clients' requests then leave it
   * out, because the chunks that wait for it would use up the memory and the connections that the
   * other drives need. Under a load that slows all drives, none lags.
   */
  boolean lags() {
    return lagging;
  }

  /** Whether lookups have lately gone on without it. */
  boolean wasStalled() {
    return set.time() <= stalledUntil;
  }

  /**
   * Gives up the calls that should wait no longer.
   *
   * @param lookNanos how long the drive's watch has been waiting for it
   * @return whether the drive is hung
   */
  boolean check(long lookNanos) {
    long now = set.time();
    long stall = set.timeouts.stall().toNanos();
    long longest = lookNanos;
    int backlog = 0;
    var overdue = new ArrayList<Call>();
    for (var call : calls) {
      long waited = now - call.since();
      longest = call.manner().showsHangs ? Math.max(longest, waited) : longest;
      backlog += call.manner().showsHangs && waited > stall / 2 ? 1 : 0;
      if (waited > stall && !call.manner().patient) {
        overdue.add(call);
      }
    }
    long silent = now - answeredAt;
    slow = longest > stall;
    prompt = longest <= set.timeouts.tick().toNanos() && silent <= stall;
    lagging = (slow || backlog >= BACKLOG_CALLS) && hasPromptOthers();
    if (lagging) {
      calls.stream()
          .filter(call -> call.manner() == Manner.REQUEST && now - call.since() > stall)
          .forEach(call -> call.result().completeExceptionally(away()));
    }
    stalled = slow && silent > stall && !overdue.isEmpty();
    if (stalled) {
      stalledUntil = now + stall;
      overdue.forEach(call -> call.result().completeExceptionally(away()));
    } else if (!overdue.isEmpty() && silent > stall) {
      drive.watch.probeSoon();
    }
    long hung = set.timeouts.hung().toNanos();
    return lookNanos > hung || Math.min(longest, silent) > hung || longest > BUSY_PATIENCE * hung;
  }

  private boolean hasPromptOthers() {
    return set.inService().stream()
            .filter(other -> other.prompt && other.drive.takesPieces())
            .count()
        >= PROMPT_MIN;
  }

  /** Fails all calls, and closes the store in the background. Call once. */
  void end() {
    ended = true;
    Thread.ofPlatform().name("coffer-drive-close").daemon().start(this::close);
    calls.forEach(call -> call.result().completeExceptionally(away()));
  }

  private void close() {
    try (var _ = lock) {
      disk.close();
    } catch (Exception failed) {
      LOG.warn("{} did not close cleanly: {}", drive, Reason.of(failed));
    } finally {
      closed.complete(null);
    }
  }

  ChunkStoreException away() {
    return new ChunkStoreException(Kind.CLOSED, drive + " does not answer");
  }
}
