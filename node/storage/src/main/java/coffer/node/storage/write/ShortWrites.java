package coffer.node.storage.write;

import coffer.node.peer.Member;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.runtime.clock.Intervals;
import coffer.node.storage.TimeLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The blobs that this node has acknowledged with a quorum, but without a piece in each slot. A node
 * that lacks a piece notices that only seconds later. Until then the writer alone knows, and so it
 * lowers the fault tolerance. Safe for use by several threads.
 */
public final class ShortWrites {
  /** How long a piece may trail its quorum before it counts as missed. */
  static final Duration TRAILING_MAX = Duration.ofMillis(200);

  /**
   * How long a missed piece counts. By then its row is applied, and its node has either looked for
   * the piece, or reports that it is behind.
   */
  static final Duration REMEMBERED = Intervals.seconds(20);

  private final LongSupplier nanoTime;
  private final TimeLimits timer;
  private final Set<Trailing> trailing = ConcurrentHashMap.newKeySet();

  /** When a write of each scope last ended without all its pieces. */
  private final Map<Scope, Long> missedAt = new ConcurrentHashMap<>();

  /** An acknowledged blob with pieces on their way. */
  private record Trailing(Scope scope, long sinceNanos, CompletableFuture<Void> noted) {}

  ShortWrites(LongSupplier nanoTime, TimeLimits timer) {
    this.timer = timer;
    this.nanoTime = nanoTime;
  }

  /**
   * Follows a blob that is about to be acknowledged.
   *
   * @param slots where its pieces belong
   * @param awaited whether the blob has already waited for the pieces that trail, which then count
   *     as missed at once
   * @param ended completes when none of its pieces is on its way any more
   */
  void follow(
      Scope scope, List<Slot> slots, boolean awaited, CompletionStage<FlushedPieces> ended) {
    long since = nanoTime.getAsLong() - (awaited ? TRAILING_MAX.toNanos() : 0);
    var write = new Trailing(scope, since, new CompletableFuture<>());
    trailing.add(write);
    ended.thenAccept(
        flushed -> {
          if (!fills(slots, flushed.holders())) {
            missedAt.put(scope, nanoTime.getAsLong());
          }
          trailing.remove(write);
          write.noted().complete(null);
        });
  }

  private static boolean fills(List<Slot> slots, List<Member> holders) {
    var empty = new ArrayList<String>(slots.size());
    slots.forEach(slot -> empty.add(slot.nodeId()));
    holders.forEach(holder -> empty.remove(holder.nodeId()));
    return empty.isEmpty();
  }

  /** Completes when {@link #scopes} covers every blob that has been acknowledged so far. */
  public CompletionStage<Void> settled() {
    var settled =
        CompletableFuture.allOf(
            trailing.stream().map(Trailing::noted).toArray(CompletableFuture[]::new));
    timer.unless(settled, TRAILING_MAX.toNanos(), () -> settled.complete(null));
    return settled;
  }

  /** The scopes in which a recent blob may lack a piece. */
  public Set<Scope> scopes() {
    long now = nanoTime.getAsLong();
    var scopes = new HashSet<Scope>();
    // In this order, since a write is noted as missed before it stops trailing.
    for (var write : trailing) {
      if (now - write.sinceNanos() >= TRAILING_MAX.toNanos()) {
        scopes.add(write.scope());
      }
    }
    missedAt.forEach(
        (scope, at) -> {
          if (now - at < REMEMBERED.toNanos()) {
            scopes.add(scope);
          }
        });
    return scopes;
  }
}
