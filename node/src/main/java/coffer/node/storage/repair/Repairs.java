package coffer.node.storage.repair;

import coffer.kms.stage.Reason;
import coffer.node.peer.Member;
import coffer.node.runtime.Count;
import coffer.node.storage.repair.BlobCopier.Copied;
import coffer.node.storage.repair.BlobCopier.Later;
import coffer.node.storage.repair.BlobCopier.Nowhere;
import coffer.node.storage.repair.BlobCopier.Outcome;
import coffer.node.storage.repair.Holders.Located;
import coffer.node.storage.repair.Holders.Wanted;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The workers that copy blobs from other nodes, each blob at most once at a time. Single blobs that
 * are reported wait in a bounded queue, which has a worker of its own, so that a refill does not
 * hold them up. A comparison hands over pages, and waits for a free worker.
 */
final class Repairs {
  private static final Logger LOG = LoggerFactory.getLogger(Repairs.class);
  private static final Duration LOST_AGAIN = Duration.ofMinutes(1);

  /** A worker takes blobs until they have so many bytes, so that all get a part of a page. */
  private static final long JOB_BYTES = 16L << 20;

  private static final int JOB_BLOBS = 128;

  private final Holders holders;
  private final BlobCopier copier;
  private final Executor executor;
  private final int workers;
  private final Semaphore free;
  private final ComparisonSchedule schedule;
  private final Shortfall shortfall;
  private final BlockingQueue<Wanted> reported = new LinkedBlockingQueue<>(Shortfall.NAMED_MAX);
  private final AtomicBoolean draining = new AtomicBoolean();

  /** The blobs in the queue or with a worker. */
  private final Set<String> busy = ConcurrentHashMap.newKeySet();

  private final AtomicReference<String> lastWhy = new AtomicReference<>("");
  private volatile Consumer<String> onCopied = blobId -> {};

  /**
   * @param executor has a thread for each task
   * @param workers number of those for a comparison
   * @param schedule is asked for a comparison when a blob could not be copied
   */
  Repairs(
      Holders holders,
      BlobCopier copier,
      Executor executor,
      int workers,
      ComparisonSchedule schedule,
      Shortfall shortfall) {
    this.holders = holders;
    this.copier = copier;
    this.executor = executor;
    this.workers = workers;
    free = new Semaphore(workers);
    this.schedule = schedule;
    this.shortfall = shortfall;
  }

  /** Sets the receiver of the blobs that have been copied. */
  void onCopied(Consumer<String> listener) {
    onCopied = listener;
  }

  /**
   * Queues the blob, unless it is queued already. Never blocks: what finds no room is left to a
   * comparison.
   *
   * @return whether it was not known to be lacking
   */
  boolean add(String blobId, List<Member> sources) {
    return add(new Wanted(blobId, 0, sources));
  }

  boolean add(Wanted blob) {
    boolean news = shortfall.lacks(blob.blobId());
    if (busy.add(blob.blobId())) {
      if (!reported.offer(blob)) {
        busy.remove(blob.blobId());
        schedule.again();
      }
      drainSoon();
    }
    return news;
  }

  /** As {@link #add}, but blocks while the queue is full. */
  void addOnceThereIsRoom(String blobId, List<Member> sources) throws InterruptedException {
    shortfall.lacks(blobId);
    if (busy.add(blobId)) {
      reported.put(new Wanted(blobId, 0, sources));
      drainSoon();
    }
  }

  /** Whether the blob is queued, or being copied. */
  boolean isBusy(String blobId) {
    return busy.contains(blobId);
  }

  private void drainSoon() {
    if (!reported.isEmpty() && draining.compareAndSet(false, true)) {
      executor.execute(this::drainPage);
    }
  }

  private void drainPage() {
    var page = new ArrayList<Wanted>();
    reported.drainTo(page, Holders.PAGE);
    work(
        page.stream().map(Wanted::blobId).toList(),
        () -> copier.copy(holders.locate(page), this::record));
    draining.set(false);
    if (!Thread.currentThread().isInterrupted()) {
      drainSoon();
    }
  }

  /** Hands blobs to the workers in their order; blocks while all are at work. */
  void copy(List<Located> blobs) throws InterruptedException {
    for (int from = 0, to = 0; from < blobs.size(); from = to) {
      for (long bytes = 0; to < blobs.size() && bytes < JOB_BYTES && to - from < JOB_BLOBS; to++) {
        bytes += blobs.get(to).bytes();
      }
      free.acquire();
      var job = blobs.subList(from, to).stream().filter(blob -> busy.add(blob.blobId())).toList();
      try {
        executor.execute(() -> copyJob(job));
      } catch (RejectedExecutionException closing) {
        free.release();
        throw closing;
      }
    }
  }

  private void copyJob(List<Located> job) {
    try {
      work(
          job.stream().map(Located::blobId).toList(),
          () -> copier.copy(copier.stillAbsent(job, shortfall::forget), this::record));
    } finally {
      free.release();
    }
  }

  /** Blocks until the workers have ended what {@link #copy} gave them. */
  void await() throws InterruptedException {
    free.acquire(workers);
    free.release(workers);
  }

  @FunctionalInterface
  private interface Work {
    void run() throws InterruptedException;
  }

  private void work(List<String> blobIds, Work work) {
    try {
      work.run();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException failed) {
      LOG.warn("cannot copy {}: {}", Count.of(blobIds.size(), "blob"), Reason.of(failed));
      blobIds.forEach(blobId -> shortfall.failed(blobId, false));
      schedule.again();
    } finally {
      blobIds.forEach(busy::remove);
    }
  }

  private void record(String blobId, Outcome outcome) {
    switch (outcome) {
      case Copied(var bytes) -> {
        LOG.debug("copied blob {}", blobId);
        onCopied.accept(blobId);
        shortfall.copied(blobId, bytes);
      }
      case Nowhere _ -> {
        // Either deleted just now or lost; the next comparison shows which.
        if (shortfall.failed(blobId, true)) {
          LOG.warn("no node has a complete replica of blob {}", blobId);
        }
        schedule.within(LOST_AGAIN);
      }
      case Later(var why) -> {
        shortfall.failed(blobId, false);
        // Log a repeated reason once: a full disk would fail thousands of blobs.
        if (!why.equals(lastWhy.getAndSet(why))) {
          LOG.info("cannot copy blob {} yet: {}", blobId, why);
        }
        schedule.soon();
      }
    }
  }
}
