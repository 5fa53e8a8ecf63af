package coffer.node.index.log.raft;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.function.CheckedSupplier;

/**
 * Appends entries to one follower's log, and acknowledges only what is flushed. Thread-safe.
 *
 * <p>Ratis 3.3 acknowledges an entry that is sent again as soon as the log has it in memory, so
 * replies wait here for the log's flush index. That index is itself wrong for a while when a new
 * leader replaces entries: the truncation happens in memory at once, but the index falls only when
 * the disk gets to it. Until then the replacements are neither acknowledged nor committed here,
 * since a power cut would bring the old entries back in their place. After a failed flush, Ratis
 * skips the truncation and the replacements, and yet reports success.
 */
final class FlushedAppends {
  private static final Executor AFTER_A_PAUSE =
      CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS);

  /** The leader has given the request up by then. */
  private static final Duration WAIT_MAX = Duration.ofSeconds(10);

  private final List<Truncation> truncations = new CopyOnWriteArrayList<>();

  private final ReentrantLock enqueuing = new ReentrantLock();
  private final BooleanSupplier writable;

  /**
   * @param writable false once a flush has failed
   */
  FlushedAppends(BooleanSupplier writable) {
    this.writable = writable;
  }

  /**
   * @param index of the first entry that it removes
   * @param reply to the request that caused it, which Ratis gives only after it has run
   */
  private record Truncation(RaftLog log, long index, CompletableFuture<?> reply) {}

  /** A reopened replica has a new log, and an installed snapshot empties the queue. */
  private boolean isOver(Truncation truncation, RaftLog log) {
    return (truncation.reply().state() == Future.State.SUCCESS && writable.getAsBoolean())
        || !truncation.log().equals(log)
        || log.getSnapshotIndex() >= truncation.index();
  }

  /** Completes when the entries that the reply acknowledges are flushed. */
  CompletableFuture<AppendEntriesReplyProto> append(
      RaftServer server, RaftLog log, AppendEntriesRequestProto request) throws IOException {
    lock();
    try {
      return enqueue(server, log, request)
          .thenCompose(
              reply ->
                  reply.getResult() == AppendResult.SUCCESS
                      ? confirm(reply, log, System.nanoTime() + WAIT_MAX.toNanos())
                      : CompletableFuture.completedFuture(reply));
    } finally {
      enqueuing.unlock();
    }
  }

  /** Makes a call that changes the follower's members, while it gets no entries. */
  <T> T exclusively(CheckedSupplier<T, IOException> call) throws IOException {
    lock();
    try {
      return call.get();
    } finally {
      enqueuing.unlock();
    }
  }

  /**
   * Ratis hangs while it stores a new term on a frozen disk, and threads must not pile up behind.
   */
  private void lock() throws IOException {
    try {
      if (!enqueuing.tryLock(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new IOException("an earlier request still waits for the disk");
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new IOException("the replica is stopping", stopping);
    }
  }

  /** One request at a time, so that none sees replaced entries before their truncation is noted. */
  private CompletableFuture<AppendEntriesReplyProto> enqueue(
      RaftServer server, RaftLog log, AppendEntriesRequestProto request) throws IOException {
    truncations.removeIf(truncation -> isOver(truncation, log));
    var conflict =
        request.getEntriesList().stream().filter(entry -> conflicts(entry, log)).findFirst();
    long intact =
        Math.min(
            lastIntactIndex(log),
            conflict.map(entry -> entry.getIndex() - 1).orElse(Long.MAX_VALUE));
    var reply =
        RepeatedAppend.append(
            server,
            request.getLeaderCommit() <= intact
                ? request
                : request.toBuilder().setLeaderCommit(intact).build());
    conflict
        .filter(entry -> !conflicts(entry, log))
        .ifPresent(entry -> truncations.add(new Truncation(log, entry.getIndex(), reply)));
    return reply;
  }

  private static boolean conflicts(LogEntryProto entry, RaftLog log) {
    var stored = log.getTermIndex(entry.getIndex());
    return stored != null && stored.getTerm() != entry.getTerm();
  }

  /** Whether the log's flush index may still count entries that have been replaced. */
  boolean awaitsTruncation(RaftLog log) {
    return enqueuing.isLocked() || lastIntactIndex(log) != Long.MAX_VALUE;
  }

  /** The highest index that no queued truncation will remove from the disk. */
  private long lastIntactIndex(RaftLog log) {
    long intact = Long.MAX_VALUE;
    for (var truncation : truncations) {
      if (!isOver(truncation, log)) {
        intact = Math.min(intact, truncation.index() - 1);
      }
    }
    return intact;
  }

  private CompletableFuture<AppendEntriesReplyProto> confirm(
      AppendEntriesReplyProto reply, RaftLog log, long deadline) {
    // In this order, since the flush index has fallen by the time that a truncation is over.
    long intact = lastIntactIndex(log);
    long flushed = Math.min(intact, log.getFlushIndex());
    if (reply.getMatchIndex() <= Math.max(flushed, log.getSnapshotIndex())) {
      long committed = Math.min(reply.getFollowerCommit(), log.getLastCommittedIndex());
      return CompletableFuture.completedFuture(
          reply.toBuilder().setFollowerCommit(committed).build());
    }
    if (!writable.getAsBoolean() || System.nanoTime() - deadline > 0) {
      return CompletableFuture.failedFuture(new IOException("the entries are not flushed"));
    }
    return CompletableFuture.completedFuture(reply)
        .thenComposeAsync(same -> confirm(same, log, deadline), AFTER_A_PAUSE);
  }
}
