package coffer.node.storage.write;

import coffer.node.storage.BlobStore;
import coffer.node.storage.SharedArray;
import coffer.node.storage.Spool;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.erasure.StripeMemory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The way of a blob's chunks to its coder, which needs memory for a stripe. Chunks wait for that
 * memory, and so does the client. A blob that only waits for its client gives the memory to others:
 * the rest of its stripe gathers in a {@link Spool}, and it queues again when that is complete.
 * Only its writer's serial executor uses it.
 */
final class StripeIntake {
  /** So often a blob may be found idle within a stripe before it yields. */
  static final int IDLE_POLLS_MAX = 4;

  /** The user of the memory. */
  interface Coder {
    /** Takes the next chunk, and completes the future when there is room for more. */
    void take(SharedArray chunk, CompletableFuture<Void> accepted);

    /** There are no more chunks. */
    void end();

    /** Gives up the chunks of the incomplete stripe. */
    List<SharedArray> suspend();

    /** Takes back what {@link #suspend} gave. */
    void resume(List<SharedArray> chunks);

    void fail(Throwable cause);
  }

  private enum State {
    /** Without memory, and without a chunk that needs it. */
    RESTING,
    QUEUED,
    /** With memory, while the spool is read. */
    LOADING,
    CODING,
    STOPPED
  }

  private record Arrival(SharedArray chunk, CompletableFuture<Void> accepted, boolean last) {}

  private final Coder coder;
  private final int stripeChunks;
  private final StripeMemory memory;
  private final long bytes;
  private final LocalBlobs local;
  private final Executor serial;
  private final Deque<Arrival> arrived = new ArrayDeque<>();
  private State state = State.RESTING;
  private CompletableFuture<Void> reservation = new CompletableFuture<>();

  /** Whether {@link #reservation} is granted or queued, and not just a placeholder. */
  private boolean reserving;

  /** Counts the calls of {@link #stop} and {@link #release}, which cancel the steps under way. */
  private int stops;

  private @Nullable Spool spool;
  private @Nullable Throwable failure;

  /** Number of the spool's first chunks that the coder has had before. */
  private int suspended;

  private int idlePolls;
  private boolean slow;
  private boolean ended;

  /**
   * @param bytes what the coder needs of the memory
   */
  StripeIntake(
      Coder coder,
      int stripeChunks,
      StripeMemory memory,
      long bytes,
      LocalBlobs local,
      Executor serial) {
    this.coder = coder;
    this.stripeChunks = stripeChunks;
    this.memory = memory;
    this.bytes = bytes;
    this.local = local;
    this.serial = serial;
  }

  /**
   * @param last whether the chunk is known to end the blob
   */
  void add(SharedArray chunk, boolean last, CompletableFuture<Void> accepted) {
    if (failure != null) {
      accepted.completeExceptionally(failure);
    } else {
      arrived.add(new Arrival(chunk, accepted, last || chunk.length < BlobStore.CHUNK_BYTES));
      advance();
    }
  }

  void end() {
    ended = true;
    advance();
  }

  private void advance() {
    while (state == State.RESTING && (ended || !arrived.isEmpty())) {
      var next = arrived.peek();
      if (spool == null || next == null || next.last || spool.count() + 1 == stripeChunks) {
        state = State.QUEUED;
        reserve();
        then(reservation, this::load);
      } else {
        arrived.remove();
        var written = write(spool, next.chunk);
        written.whenComplete((_, failed) -> serial.execute(() -> spooled(next.accepted, failed)));
      }
    }
    while (state == State.CODING && !arrived.isEmpty()) {
      var next = arrived.remove();
      coder.take(next.chunk, next.accepted);
    }
    if (state == State.CODING && ended) {
      coder.end();
    }
  }

  private void reserve() {
    reserving = true;
    reservation = memory.reserve(bytes);
  }

  private static CompletionStage<Void> write(Spool to, SharedArray chunk) {
    return to.add(chunk.bytes, chunk.length, _ -> chunk.release());
  }

  private void spooled(CompletableFuture<Void> accepted, @Nullable Throwable failed) {
    if (failed != null) {
      coder.fail(failed);
    }
    if (failure == null) {
      accepted.complete(null);
    } else {
      accepted.completeExceptionally(failure);
    }
  }

  private void load() {
    state = State.LOADING;
    var from = spool;
    if (from == null) {
      code();
      return;
    }
    read(
        from,
        later -> {
          later.forEach(chunk -> coder.take(chunk, new CompletableFuture<>()));
          code();
        });
  }

  /** Empties the spool. The receiver gets the chunks that the coder has not had before. */
  private void read(Spool from, Consumer<List<SharedArray>> receiver) {
    var chunks = new ArrayList<SharedArray>();
    then(
        from.read(bytes -> chunks.add(new SharedArray(bytes, bytes.length, _ -> {}))),
        () -> {
          deleteSpool();
          coder.resume(chunks.subList(0, suspended));
          receiver.accept(chunks.subList(suspended, chunks.size()));
        });
  }

  private void deleteSpool() {
    if (spool != null) {
      spool.delete();
      spool = null;
    }
  }

  private void code() {
    state = State.CODING;
    advance();
  }

  private void then(CompletionStage<?> stage, Runnable next) {
    int stopsBefore = stops;
    stage.whenComplete(
        (_, failed) ->
            serial.execute(
                () -> {
                  if (stops == stopsBefore && failed != null) {
                    coder.fail(failed);
                  } else if (stops == stopsBefore) {
                    next.run();
                  }
                }));
  }

  /** Notes that a stripe is complete. */
  void stripeTaken() {
    idlePolls = 0;
  }

  /** Notes that a poll found the coder with nothing to do. A client that was slow once gets one. */
  void foundIdle() {
    if (state == State.CODING && (++idlePolls >= IDLE_POLLS_MAX || slow) && memory.isContended()) {
      rest();
    }
  }

  /** Moves the incomplete stripe to a spool, and gives the memory back. The coder must be idle. */
  void rest() {
    if (state == State.CODING) {
      var to = local.spool();
      spool = to;
      slow = true;
      state = State.RESTING;
      var chunks = coder.suspend();
      suspended = chunks.size();
      CompletionStage<Void> written = CompletableFuture.completedFuture(null);
      for (var chunk : chunks) {
        written = write(to, chunk);
      }
      var held = reservation;
      reservation = new CompletableFuture<>();
      reserving = false;
      written.whenComplete((_, _) -> giveBack(held));
      then(written, () -> {});
    }
  }

  /**
   * Gives the spooled chunks back after a {@link #stop}, once there is memory for them. Those that
   * the coder has had go to {@link Coder#resume}. If they cannot be read, the coder fails.
   *
   * @param receiver gets the chunks that the coder has not had; at once if there is no spool
   */
  void unspool(Consumer<List<SharedArray>> receiver) {
    var from = spool;
    if (from == null) {
      receiver.accept(List.of());
      return;
    }
    state = State.LOADING;
    if (!reserving) {
      reserve();
    }
    then(
        reservation,
        () ->
            read(
                from,
                later -> {
                  state = State.STOPPED;
                  receiver.accept(later);
                }));
  }

  /** Fails the chunks that wait, and all later ones. The memory and the spool are kept. */
  void stop(Throwable cause) {
    state = State.STOPPED;
    stops++;
    failure = cause;
    while (!arrived.isEmpty()) {
      arrived.remove().accepted.completeExceptionally(cause);
    }
  }

  /** Gives up the spool, and the memory or the place in its queue, once no chunk can follow. */
  void release() {
    state = State.STOPPED;
    stops++;
    deleteSpool();
    giveBack(reservation);
    reservation = new CompletableFuture<>();
  }

  private void giveBack(CompletableFuture<Void> held) {
    memory.withdraw(held);
    var _ = held.thenRun(() -> memory.release(bytes));
  }
}
