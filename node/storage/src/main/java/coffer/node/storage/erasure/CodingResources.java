package coffer.node.storage.erasure;

import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.TimeLimits;
import coffer.stage.Timeouts;
import coffer.store.HeapShare;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The threads, time and memory that all coded writes and reads of a node share.
 *
 * @param coder computes stripes, which takes too long for the threads of requests; the budgets
 *     limit its queue
 * @param decodesFast whether a cell takes less to decode than to fetch
 * @param writing the budget for the stripes of uploads
 * @param decoding the budget for reads of several cells
 * @param ahead the budget for chunks that were read or decoded before their download needs them
 */
public record CodingResources(
    Executor coder,
    BooleanSupplier decodesFast,
    LongSupplier nanoTime,
    TimeLimits timer,
    CiphertextBuffers buffers,
    StripeMemory writing,
    StripeMemory decoding,
    StripeMemory ahead,
    CodingCounts counts) {
  private static final long IDLE_SECONDS = 30;
  private static final long SHORT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** A thread for each core, which ends when idle, and parts of the heap. */
  public static CodingResources ofProcess() {
    int cores = Runtime.getRuntime().availableProcessors();
    var threads =
        new ThreadPoolExecutor(
            cores,
            cores,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("coffer-coder-", 1).daemon().factory());
    threads.allowCoreThreadTimeOut(true);
    return new CodingResources(
        threads,
        ReedSolomon::isNative,
        System::nanoTime,
        (end, nanos, otherwise) ->
            (nanos < SHORT_NANOS ? Timeouts.SHORT : Timeouts.SHARED).unless(end, nanos, otherwise),
        CiphertextBuffers.ofHeap(),
        new StripeMemory(HeapShare.STRIPES.bytes()),
        new StripeMemory(HeapShare.DECODING.bytes()),
        new StripeMemory(HeapShare.READ_AHEAD.bytes()),
        new CodingCounts());
  }
}
