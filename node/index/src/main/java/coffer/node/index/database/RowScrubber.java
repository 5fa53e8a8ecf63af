package coffer.node.index.database;

import coffer.node.index.log.LogPeer;
import coffer.node.index.log.ReplicatedLog;
import coffer.node.index.log.raft.LeadershipTransfer;
import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.runtime.pace.PaceLimits;
import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.rocksdb.RowFiles;
import coffer.node.runtime.scrub.Scrubber;
import coffer.stage.Backoff;
import coffer.stage.Reason;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The scrubber of one group's rows: reads them all periodically and, when a checksum is wrong in
 * any read, hands leadership over and replaces all rows by those of another replica.
 */
public final class RowScrubber implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RowScrubber.class);

  /** Leaves the node time for {@link #handOverScrub}. */
  private static final Duration FIRST = Duration.ofSeconds(2);

  /** Pause between attempts, and least pause between two replacements. */
  private static final Backoff AGAIN = new Backoff(Duration.ofMillis(500), Duration.ofMinutes(1));

  /** The source of other replicas' rows. */
  public interface Sources {
    /** The nodes that may have the group's rows, the best source first. */
    List<Member> of(Optional<String> leader);

    /** Opens another replica's rows, in the format of {@link RowSnapshot}; the caller closes it. */
    InputStream open(Member source) throws IOException;

    /**
     * Replaces the damaged rows by the files of another replica. Blocks.
     *
     * @return false if no replica sends files
     */
    default boolean replaceByFiles(Optional<String> leader)
        throws IOException, InterruptedException {
      return false;
    }
  }

  private final String group;
  private final IndexRows rows;
  private final ReplicatedLog log;
  private final String self;
  private final Sources sources;
  private final Duration scrubPause;

  private final Workers workers;
  private final Worker mending;
  private int attempts;
  private long notBefore = System.nanoTime();
  private volatile Optional<Scrubber> scrub = Optional.empty();

  /**
   * @param self the Raft peer id of this node
   * @param scrubPause the least between two scrubs
   */
  public RowScrubber(
      String group,
      IndexRows rows,
      ReplicatedLog log,
      String self,
      Sources sources,
      Duration scrubPause,
      Workers workers) {
    this.group = group;
    this.rows = rows;
    this.log = log;
    this.self = self;
    this.sources = sources;
    this.scrubPause = scrubPause;

    this.workers = workers;
    mending = workers.add("replacing damaged rows of " + group, this::mend);
  }

  /** Starts scrubbing and waiting for damage; call once. */
  public void start() {
    rows.health().onDamage(this::repairs);
    if (rows.hasDamagedFile()) {
      rows.health().found(RowFiles.damage("a compaction has met damage during the start"));
    }
    var setup = new Scrubber.Setup("rows", Optional.empty(), FIRST, scrubPause);
    var pacing = new Pacing(PaceLimits.USUAL, () -> 0, Pacing.Peers.NONE);
    scrub =
        Optional.of(
            Scrubber.start(setup, new ScrubbedRows(rows), pacing, InstantSource.system(), workers));
  }

  /**
   * Ends the scrub, for a node that runs one at its own pace and with a saved position. Damage is
   * still mended.
   *
   * @return the least pause between two passes
   */
  public Duration handOverScrub() {
    scrub.ifPresent(Scrubber::close);
    return scrubPause;
  }

  private boolean repairs(Throwable damage) {
    boolean others = others().findAny().isPresent();
    LOG.error(
        "the index rows of {} are damaged; {}: {}",
        group,
        others ? "replacing them from another replica" : "no other replica to restore them from",
        root(damage));
    if (others) {
      mending.wake();
    }
    return others;
  }

  private Stream<LogPeer> others() {
    var members = log.members();
    return Stream.concat(members.voters().stream(), members.listeners().stream())
        .filter(peer -> !peer.id().equals(self));
  }

  private Duration mend() {
    long rested = System.nanoTime() - notBefore;
    if (!rows.health().damaged()) {
      return Worker.IDLE;
    } else if (rested < 0) {
      return Duration.ofNanos(-rested);
    }
    Worker.survive(this::repair);
    attempts = rested > scrubPause.toNanos() ? 0 : attempts;
    var pause = AGAIN.pause(attempts++);
    notBefore = System.nanoTime() + pause.toNanos();
    return pause;
  }

  private void repair() throws IOException, InterruptedException {
    // Damaged rows do not serve, so another node should lead; the repair does not depend on it.
    LeadershipTransfer.of(group, log, self);
    if (sources.replaceByFiles(log.leader())) {
      return;
    }
    var failure = new IOException("cannot reach another replica");
    for (var source : sources.of(log.leader())) {
      try (var snapshot = sources.open(source)) {
        var at = rows.replace(snapshot);
        LOG.warn(
            "replaced the damaged index rows of {} by those of node {} at log entry {}",
            group,
            source.nodeId(),
            at.index());
        return;
      } catch (IOException | PeerException failed) {
        failure.addSuppressed(failed);
        LOG.info(
            "cannot fetch the index rows of {} from node {}: {}",
            group,
            source.nodeId(),
            Reason.of(failed));
      }
    }
    throw failure;
  }

  private static String root(Throwable failure) {
    var cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return Reason.of(cause);
  }

  /** Stops the workers, and ends all waiting for repairs. Blocks. */
  @Override
  public void close() {
    rows.health().stop();
    scrub.ifPresent(Scrubber::close);
    mending.close();
    mending.awaitEnd(Worker.IDLE);
  }
}
