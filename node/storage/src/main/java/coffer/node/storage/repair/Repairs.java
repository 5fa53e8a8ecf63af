package coffer.node.storage.repair;

import coffer.node.peer.placement.PieceId;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.rebuild.Rebuilder;
import coffer.node.storage.repair.Tasks.Report;
import coffer.node.storage.repair.Tasks.Task;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The workers that build pieces, each piece at most once at a time. Those that are reported wait in
 * a bounded queue, which has a worker of its own, so that a refill does not hold them up. A
 * comparison hands over pages, and waits for a free worker.
 */
final class Repairs {
  /**
   * The size in bytes at which a worker's job takes no more blobs, so that a page is spread over
   * all workers.
   */
  private static final long JOB_BYTES = 16L << 20;

  private static final int JOB_BLOBS = 128;
  private static final int WORKERS_MAX = 16;

  private final Parts parts;
  private final Shortfall shortfall;
  private final Executor executor;
  private final int workersMin;
  private final BlockingQueue<Report> reported = new LinkedBlockingQueue<>(Shortfall.NAMED_MAX);
  private final AtomicBoolean draining = new AtomicBoolean();

  /** The pieces in the queue or with a worker. */
  private final Set<String> busy = ConcurrentHashMap.newKeySet();

  /** Guarded by this. */
  private int working;

  record Parts(
      LocalBlobs local, Tasks tasks, Rebuilder rebuilder, Shortfall shortfall, Outcomes outcomes) {}

  /**
   * @param executor has a thread for each task
   * @param workersMin the least number of workers for a comparison; a node with more drives has one
   *     for each drive, up to a limit
   */
  Repairs(Parts parts, Executor executor, int workersMin) {
    this.parts = parts;
    shortfall = parts.shortfall();
    this.executor = executor;
    this.workersMin = workersMin;
  }

  /**
   * Queues the pieces that are not queued already. Never blocks: what finds no room is left to a
   * comparison.
   *
   * @return whether any was not known to be lacking
   */
  boolean add(Report report) {
    boolean news = false;
    for (var pieceId : report.blob().texts()) {
      news |= shortfall.lacks(pieceId);
    }
    var claimed = claimed(report);
    if (claimed.isPresent() && !reported.offer(claimed.get())) {
      claimed.get().blob().texts().forEach(busy::remove);
      parts.outcomes().dropped();
    }
    drainSoon();
    return news;
  }

  /** As {@link #add}, but blocks while the queue is full. */
  void addOnceThereIsRoom(Report report) throws InterruptedException {
    report.blob().texts().forEach(shortfall::lacks);
    var claimed = claimed(report);
    if (claimed.isPresent()) {
      reported.put(claimed.get());
      drainSoon();
    }
  }

  private Optional<Report> claimed(Report report) {
    return Optional.of(claim(report.blob().pieces()))
        .filter(pieces -> !pieces.isEmpty())
        .map(pieces -> new Report(report.blob().with(pieces), report.goodNodeId()));
  }

  private List<PieceId> claim(List<PieceId> pieces) {
    return pieces.stream().filter(piece -> busy.add(piece.text())).toList();
  }

  /** Whether the piece is queued, or being built. */
  boolean isBusy(String pieceId) {
    return busy.contains(pieceId);
  }

  private void drainSoon() {
    if (!reported.isEmpty() && draining.compareAndSet(false, true)) {
      executor.execute(this::drainPage);
    }
  }

  private void drainPage() {
    var page = new ArrayList<Report>();
    reported.drainTo(page, RepairSources.PAGE);
    var claimed = new HashSet<String>();
    page.forEach(report -> claimed.addAll(report.blob().texts()));
    work(claimed, () -> build(ofReports(page, claimed)));
    draining.set(false);
    if (!Thread.currentThread().isInterrupted()) {
      drainSoon();
    }
  }

  /** A task may build other pieces than those reported: copies, while its shards wait. */
  private List<Task> ofReports(List<Report> page, Set<String> claimed) throws InterruptedException {
    var tasks = new ArrayList<Task>();
    var taken = new HashSet<PieceId>();
    for (var task : parts.tasks().ofReports(page, shortfall::forget)) {
      task.waiting().forEach(parts.outcomes()::waiting);
      var pieces = task.job().pieces();
      claim(pieces).forEach(piece -> claimed.add(piece.text()));
      tasks.add(
          task.building(
              pieces.stream()
                  .filter(piece -> claimed.contains(piece.text()) && taken.add(piece))
                  .toList()));
    }
    return tasks;
  }

  /** Hands tasks to the workers in their order; blocks while all are at work. */
  void run(List<Task> tasks) throws InterruptedException {
    for (int from = 0, to = 0; from < tasks.size(); from = to) {
      for (long bytes = 0; to < tasks.size() && bytes < JOB_BYTES && to - from < JOB_BLOBS; to++) {
        bytes += tasks.get(to).bytes();
      }
      begin();
      var job =
          tasks.subList(from, to).stream()
              .map(task -> task.building(claim(task.job().pieces())))
              .toList();
      try {
        executor.execute(() -> runJob(job));
      } catch (RejectedExecutionException closing) {
        end();
        throw closing;
      }
    }
  }

  private void runJob(List<Task> job) {
    var pieceIds =
        job.stream().flatMap(task -> task.job().pieces().stream()).map(PieceId::text).toList();
    try {
      work(pieceIds, () -> build(stillAbsent(job, pieceIds)));
    } finally {
      end();
    }
  }

  /** The tasks without the pieces that have arrived while they waited for a worker. */
  private List<Task> stillAbsent(List<Task> job, List<String> pieceIds) {
    var held = parts.local().held(pieceIds).toCompletableFuture().join();
    var arrived =
        IntStream.range(0, held.length)
            .filter(at -> held[at] > 0)
            .mapToObj(pieceIds::get)
            .collect(Collectors.toSet());
    arrived.forEach(shortfall::forget);
    return job.stream()
        .map(
            task ->
                task.building(
                    task.job().pieces().stream()
                        .filter(piece -> !arrived.contains(piece.text()))
                        .toList()))
        .toList();
  }

  private void build(List<Task> tasks) throws InterruptedException {
    tasks.forEach(parts.outcomes()::sourceless);
    var byPiece = new HashMap<PieceId, Task>();
    tasks.forEach(task -> task.job().pieces().forEach(piece -> byPiece.put(piece, task)));
    parts
        .rebuilder()
        .build(
            tasks.stream().map(Task::job).filter(job -> !job.pieces().isEmpty()).toList(),
            (piece, outcome) ->
                parts.outcomes().ended(Objects.requireNonNull(byPiece.get(piece)), piece, outcome));
  }

  private synchronized void begin() throws InterruptedException {
    while (working
        >= Math.clamp(parts.local().drives(), workersMin, Math.max(workersMin, WORKERS_MAX))) {
      wait();
    }
    working++;
  }

  private synchronized void end() {
    working--;
    notifyAll();
  }

  /** Blocks until the workers have ended what {@link #run} gave them. */
  synchronized void await() throws InterruptedException {
    while (working > 0) {
      wait();
    }
  }

  @FunctionalInterface
  private interface Work {
    void run() throws InterruptedException;
  }

  private void work(Collection<String> claimed, Work work) {
    try {
      work.run();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException failed) {
      parts.outcomes().failed(List.copyOf(claimed), failed);
    } finally {
      claimed.forEach(busy::remove);
    }
  }
}
