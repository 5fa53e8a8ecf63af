package coffer.node.index.checkpoint;

import coffer.node.index.checkpoint.Installation.Step;
import coffer.node.index.database.IndexRows;
import coffer.node.index.log.CatchUp;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The side of a replica that catches up, or whose rows are damaged. It stays with the node that it
 * began with, whoever leads: no other has the same files, or has kept the log for it. Blocks.
 */
final class Receiver {
  /** With less than this received, another node is asked at once when the source fails. */
  static final long WORTH_WAITING_BYTES = 8 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(Receiver.class);
  private static final Duration PATIENCE_MIN = Duration.ofMinutes(1);
  private static final Duration PATIENCE_MAX = Duration.ofMinutes(10);

  /** Checkpoints in a row of which every row is verified before the swap. */
  private static final int VERIFIED_MAX = 2;

  private final Replica replica;
  private final Function<Optional<String>, List<RowSource>> sources;
  private final InstantSource clock;
  private final IncomingFiles incoming;
  private final Progress progress;
  private final Installer installer;
  private final AtomicInteger working = new AtomicInteger();
  private volatile Instant worked;

  /** The nodes that have said since the last attempt that they keep nothing for this replica. */
  private final Set<String> released = ConcurrentHashMap.newKeySet();

  /** Where damaged rows last stopped taking entries; 0 if none did. */
  private volatile long frozenAt;

  private interface Attempt {
    void with(RowSource source) throws IOException;
  }

  /**
   * @param sources the nodes that may have the rows, given the leader; the best first
   */
  Receiver(
      Replica replica, Function<Optional<String>, List<RowSource>> sources, InstantSource clock) {
    this.replica = replica;
    this.sources = sources;
    this.clock = clock;
    incoming = new IncomingFiles(replica.folder("incoming"));
    progress = new Progress(replica.group(), clock);
    installer = new Installer(replica, incoming, progress);
    worked = clock.instant();
  }

  Optional<Installation> installation() {
    return progress.now();
  }

  /** As {@link CatchUp#run}. */
  boolean catchUp(String leader, long needed, CatchUp.Entries into) throws IOException {
    return withSomeSource(Optional.of(leader), source -> catchUp(source, needed, into));
  }

  private void catchUp(RowSource source, long needed, CatchUp.Entries into) throws IOException {
    var rows = replica.rows();
    for (int installed = 0; !approach(source, into); installed++) {
      // Where the kept log does not last for a reading of all rows, this would never end. The last
      // few files then have their rows verified as all others are: whenever they are read.
      installer.install(
          source,
          rows.applied().index(),
          installed < VERIFIED_MAX ? StagedRows::verify : received -> {});
    }
    if (rows.applied().index() < needed) {
      throw new IOException("node " + source.node() + " is itself behind the leader's log");
    }
  }

  /**
   * Follows the source in rounds, each of which fetches what was written during the one before,
   * until little is left or the rounds no longer get shorter. Ratis is slow at a long way: its
   * leader would purge the rest meanwhile.
   */
  private boolean approach(RowSource source, CatchUp.Entries into) throws IOException {
    for (long before = Long.MAX_VALUE; ; ) {
      long from = replica.rows().applied().index();
      if (!follow(source, into)) {
        return false;
      }
      long entries = replica.rows().applied().index() - from;
      if (entries <= replica.nearEntries() || entries >= before) {
        return true;
      }
      before = entries;
    }
  }

  /** Applies the entries that the source has after the rows here; false if it lacks some. */
  private boolean follow(RowSource source, CatchUp.Entries into) throws IOException {
    // The source lets go of the earlier ones.
    long after = replica.rows().persist().index();
    if (after == 0) {
      return false;
    }
    boolean complete =
        source.entries(
            after,
            (at, entry) -> {
              into.accept(at, entry);
              progress.advance(source.node(), Step.ENTRIES, 0);
            });
    if (complete) {
      incoming.setSource(source.node());
    }
    return complete;
  }

  /** Replaces damaged rows; false when the other nodes can only send them as a stream. */
  boolean replace(Optional<String> leader) throws IOException {
    return withSomeSource(leader, this::replaceFrom);
  }

  private void replaceFrom(RowSource source) throws IOException {
    // A source that stays behind the frozen rows must show no progress, or it is never given up.
    installer.install(source, Math.max(0, frozenAt - 1), received -> overtake(source, received));
    LOG.warn(
        "replaced the damaged index rows of {} by those of node {} at log entry {}",
        replica.group(),
        source.node(),
        replica.rows().durable().index());
  }

  /** The log here may be purged up to the damaged rows, so that older ones cannot replace them. */
  private void overtake(RowSource source, IndexRows received) throws IOException {
    StagedRows.verify(received);
    replica.rows().health().freeze();
    long reached = replica.rows().applied().index();
    frozenAt = reached;
    if (received.applied().index() < reached) {
      source.entries(
          received.applied().index(),
          (at, entry) -> {
            if (at.index() <= reached) {
              received.apply(at, replica.rows().entryGuard().plain(entry));
            }
            progress.advance(source.node(), Step.ENTRIES, 0);
          });
    }
  }

  private boolean withSomeSource(Optional<String> leader, Attempt attempt) throws IOException {
    working.incrementAndGet();
    try {
      var failures = new ArrayList<IOException>();
      for (var source : ordered(leader)) {
        try {
          attempt.with(source);
          progress.end();
          return true;
        } catch (Installer.NoRoom full) {
          throw full;
        } catch (IOException failed) {
          RowSource.requireRunning();
          if (!(failed instanceof RowSource.SendsNoFiles) && worthWaitingFor(source)) {
            throw failed;
          }
          failures.add(failed);
        }
      }
      progress.end();
      if (failures.stream().anyMatch(RowSource.SendsNoFiles.class::isInstance)) {
        return false;
      }
      throw new IOException("no other node sends its rows: " + failures);
    } finally {
      worked = clock.instant();
      released.clear();
      working.decrementAndGet();
    }
  }

  private List<RowSource> ordered(Optional<String> leader) throws IOException {
    var ordered = new ArrayList<>(sources.apply(leader));
    var begun = begun(ordered);
    if (begun.isPresent()) {
      ordered.remove(begun.get());
      ordered.addFirst(begun.get());
    }
    return ordered;
  }

  private Optional<RowSource> begun(List<RowSource> among) throws IOException {
    return incoming
        .source()
        .flatMap(node -> among.stream().filter(source -> source.node().equals(node)).findFirst());
  }

  private boolean worthWaitingFor(RowSource source) throws IOException {
    return incoming.source().equals(Optional.of(source.node()))
        && progress.stalled().compareTo(patience(incoming.bytes())) < 0;
  }

  /** About as long as it would take to fetch as much again from another node, over a slow link. */
  static Duration patience(long receivedBytes) {
    return receivedBytes < WORTH_WAITING_BYTES
        ? Duration.ZERO
        : Duration.ofSeconds(
            Math.clamp(
                receivedBytes / WORTH_WAITING_BYTES,
                PATIENCE_MIN.toSeconds(),
                PATIENCE_MAX.toSeconds()));
  }

  /**
   * Tells the source that this replica is still there, and deletes what was received once it has
   * caught up with the log. Call every few seconds.
   */
  void renew() throws IOException {
    boolean idle = working.get() == 0 && !replica.rows().health().damaged();
    if (incoming.source().isEmpty()) {
      if (idle) {
        releaseAll();
      }
      return;
    }
    boolean forgotten = idle && clock.instant().isAfter(worked.plus(Sender.LEASE));
    var source = begun(sources.apply(Optional.empty()));
    long committed = idle ? replica.committed().get().index() : 0;
    if (forgotten || (source.isPresent() && source.get().renew(committed))) {
      installer.clear();
      progress.end();
    }
  }

  /**
   * A node that was asked for files keeps its log even if it sent none, and its erasures wait for
   * that. Whom this replica asked before its start is not recorded, so it tells them all.
   */
  private void releaseAll() throws InterruptedIOException {
    for (var source : sources.apply(Optional.empty())) {
      if (released.contains(source.node()) || !source.calls().reachable(source.member())) {
        continue;
      }
      try {
        if (source.renew(replica.committed().get().index())) {
          released.add(source.node());
        }

      } catch (IOException failed) {
        RowSource.requireRunning();
        LOG.debug(
            "{}: cannot reach node {}: {}", replica.group(), source.node(), Reason.of(failed));
      }
    }
  }
}
