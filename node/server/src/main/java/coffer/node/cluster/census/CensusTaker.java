package coffer.node.cluster.census;

import coffer.node.index.GroupRows;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Scope;
import coffer.stage.Reason;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The counting of one group's blobs, for as long as it is this node's duty. It works half of the
 * time at most, and a tenth in the long run.
 */
public final class CensusTaker implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CensusTaker.class);

  /** Damage does not go away by itself, and each attempt would count it again. */
  private static final Duration AFTER_DAMAGE = Duration.ofHours(1);

  /** For how long the last count holds while a node that is not down spoils the next ones. */
  private static final Duration OUTLASTS_FAILURES = Duration.ofMinutes(1);

  private static final Duration CLOSING = Duration.ofSeconds(2);

  private final GroupRows rows;
  private final GroupRows.Audit audit;
  private final NodeCopies nodes;
  private final Consumer<String> unreadable;
  private final CensusPauses pauses;

  private final AtomicLong doubts = new AtomicLong();
  private final AtomicLong restarts = new AtomicLong();
  private final KnownMoves known = new KnownMoves();
  private final Worker worker;
  private volatile Optional<Duty> duty = Optional.empty();
  private volatile Optional<Counted> last = Optional.empty();

  /** The end of the first of the counts that have failed in a row; guarded by this. */
  private OptionalLong failingSince = OptionalLong.empty();

  /** The order to count. */
  public record Duty(ClusterMap map, BlobCensus.Basis basis) {}

  /**
   * @param doubts their number when the count began
   */
  private record Counted(BlobCensus census, long doubts) {}

  /**
   * @param unreadable receives the blobs that cannot be read
   * @param pauseIfWhole the least pause after a count that found nothing
   */
  public CensusTaker(
      GroupRows rows,
      NodeCopies nodes,
      Consumer<String> unreadable,
      Duration pauseIfWhole,
      Workers workers) {
    this.rows = rows;
    audit = rows.audit();
    this.nodes = nodes;
    this.unreadable = unreadable;
    pauses = new CensusPauses(pauseIfWhole);
    worker = workers.add("census of " + rows.group(), this::run);
  }

  public String group() {
    return rows.group();
  }

  /** Where the group's blobs are placed. */
  public Scope scope() {
    return rows.scope();
  }

  /** The basis of the present duty, if there is one. */
  public Optional<BlobCensus.Basis> basis() {
    return duty.map(Duty::basis);
  }

  /** Sets the duty; a count on another basis is dropped. */
  public synchronized void assign(Optional<Duty> next) {
    var before = duty;
    duty = next;
    if (!next.map(Duty::basis).equals(before.map(Duty::basis))) {
      last = Optional.empty();
      worker.wake();
    }
  }

  /**
   * Drops the last count and a running one, since drives have changed in a way that the basis may
   * not show.
   */
  public synchronized void restart() {
    restarts.incrementAndGet();
    last = Optional.empty();
    worker.wake();
  }

  /** Says that a blob is damaged or missing, which ends a count that found no trouble. */
  public void doubt() {
    doubts.incrementAndGet();
    if (duty.isPresent() && latest().isEmpty()) {
      worker.wake();
    }
  }

  /** Counts again without a pause; the last count holds until then. */
  public void hurry() {
    worker.wake();
  }

  /** The last count; empty while nothing is known. */
  public Optional<BlobCensus> latest() {
    return last.filter(counted -> hasTrouble(counted.census) || counted.doubts == doubts.get())
        .map(Counted::census);
  }

  private static boolean hasTrouble(BlobCensus census) {
    return census.estimated() || census.incomplete() > census.in(Holding.State.MOVING);
  }

  private Duration run() throws InterruptedException {
    var order = duty;
    return order.isPresent() ? countOnce(order.get()) : Worker.IDLE;
  }

  /** Returns the pause before the next count. */
  private Duration countOnce(Duty order) throws InterruptedException {
    long start = System.nanoTime();
    long doubtsBefore = doubts.get();
    var listener = new Order(order.basis());
    Optional<BlobCensus> census;
    try {
      census = count(order, listener);
    } catch (RuntimeException failed) {
      Worker.recordFailure(failed);
      LOG.warn("cannot count the blobs of {}: {}", group(), Reason.of(failed));
      last = Optional.empty();
      return rows.damage() == GroupRows.Damage.LASTING ? AFTER_DAMAGE : CensusPauses.MIN;
    }
    var result = census.filter(_ -> listener.isWanted());
    synchronized (this) {
      if (result.isPresent() && listener.isWanted()) {
        last = Optional.of(new Counted(result.get(), doubtsBefore));
        failingSince = OptionalLong.empty();
      } else if (!listener.isWanted() || hasFailedTooLong()) {
        last = Optional.empty();
      }
    }
    return pauses.after(Duration.ofNanos(System.nanoTime() - start), result.flatMap(_ -> latest()));
  }

  private boolean hasFailedTooLong() {
    long now = System.nanoTime();
    failingSince = OptionalLong.of(failingSince.orElse(now));
    return now - failingSince.getAsLong() >= OUTLASTS_FAILURES.toNanos();
  }

  /** Empty if the basis has changed meanwhile, or a node has failed to answer. */
  private Optional<BlobCensus> count(Duty order, Order listener) throws InterruptedException {
    // Damaged rows of a small store are known along with its blobs; the scrub finds the others.
    audit.glance();
    return new CensusRun(rows, nodes, order, known, listener).take();
  }

  private final class Order implements CensusRun.Listener {
    private final BlobCensus.Basis basis;
    private final long restartsBefore = restarts.get();

    Order(BlobCensus.Basis basis) {
      this.basis = basis;
    }

    @Override
    public boolean isWanted() {
      return restarts.get() == restartsBefore
          && duty.filter(now -> now.basis().equals(basis)).isPresent();
    }

    @Override
    public void unreadable(String blobId) {
      unreadable.accept(blobId);
    }

    /** A finished count says more, even an older one. */
    @Override
    public void estimated(BlobCensus census) {
      if (latest().filter(counted -> !counted.estimated()).isEmpty()) {
        last = Optional.of(new Counted(census, doubts.get()));
      }
    }
  }

  /** Stops counting; waits briefly for the current page. */
  @Override
  public void close() {
    worker.close();
    worker.awaitEnd(CLOSING);
  }
}
