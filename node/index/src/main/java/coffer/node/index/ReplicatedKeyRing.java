package coffer.node.index;

import coffer.kms.ring.KeyRing;
import coffer.kms.ring.RingContents;
import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCall.RingWrite;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.node.index.database.IndexRows;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.KeyRingCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The KMS key ring in the region's group. Reads are served from a copy of its rows in memory, an
 * immutable map that each applied entry replaces: they never block, and see all writes of one call
 * or none.
 */
final class ReplicatedKeyRing implements KeyRing {

  /** Time that a writer waits for the local copy to reflect its own write. */
  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  /** The rows that say when a key was last used. They change often, and grant or deny nothing. */
  private static final List<byte[]> LAST_USES =
      List.of(RowKeys.keyRing("iam-use/"), RowKeys.keyRing("key-use/"));

  private final IndexRows stored;
  private final List<CatchUp> catchingUp = new ArrayList<>();
  private volatile RingContents rows = RingContents.EMPTY;
  private volatile Optional<IndexCalls> calls = Optional.empty();
  private volatile boolean complete;
  private volatile long revision;
  private volatile long position;
  private volatile long lastChange;

  /** A writer that waits until {@code seen} holds for the local copy. */
  private record CatchUp(BooleanSupplier seen, CompletableFuture<Boolean> done) {}

  /**
   * Loads the rows and follows later changes.
   *
   * @param complete whether the local rows are the only copy
   */
  ReplicatedKeyRing(IndexRows stored, boolean complete) {
    this.stored = stored;
    this.complete = complete;
    reload();
    stored.onApply(this::applied);
    stored.onReload(this::reload);
  }

  /** The log starts after the rows were loaded, so calls to the leader are possible only later. */
  void attach(IndexCalls toLeader) {
    calls = Optional.of(toLeader);
  }

  /** Records that the local rows have caught up with the leader once. */
  void caughtUp() {
    complete = true;
  }

  @Override
  public long revision() {
    return revision;
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public boolean complete() {
    return complete;
  }

  /** As {@link IndexNode#lastKeyChange}. */
  long lastChange() {
    return lastChange;
  }

  private synchronized void reload() {
    long index = stored.applied().index();
    become(stored.read(ReplicatedKeyRing::load), index);
    lastChange = index;
  }

  private static RingContents load(IndexView view) {
    var loaded = RingContents.EMPTY;
    var prefix = RowKeys.kind(RowKeys.KEY_RING);
    try (var cursor = view.cursor(prefix)) {
      for (cursor.seek(prefix); cursor.on(prefix); cursor.next()) {
        var key = cursor.key();
        loaded = loaded.with(KeyRingCodec.decode(key, cursor.value()));
      }
    }
    return loaded;
  }

  private synchronized void applied(RowChanges changes) {
    long index = stored.applied().index();
    var prefix = RowKeys.kind(RowKeys.KEY_RING);
    var ours = changes.rows().subMap(prefix, RowKeys.prefixEnd(prefix));
    if (ours.isEmpty()) {
      position = index;
      return;
    }
    var next = rows;
    for (var change : ours.entrySet()) {
      var key = change.getKey();
      var value = change.getValue();
      next =
          value.isPresent()
              ? next.with(KeyRingCodec.decode(key, value.get()))
              : next.without(RowKeys.nameIn(key));
    }
    become(next, index);
    if (!ours.keySet().stream().allMatch(ReplicatedKeyRing::isLastUse)) {
      lastChange = index;
    }
  }

  private static boolean isLastUse(byte[] key) {
    return LAST_USES.stream().anyMatch(prefix -> Arrays.mismatch(key, prefix) == prefix.length);
  }

  private synchronized void become(RingContents next, long index) {
    rows = next;
    // After the rows, so that whoever has read the position finds all changes up to it.
    position = index;
    revision = revision + 1;
    catchingUp.removeIf(
        each -> {
          var seen = each.seen().getAsBoolean();
          if (seen) {
            each.done().completeAsync(() -> true);
          }
          return seen || each.done().isDone();
        });
  }

  @Override
  public RingContents contents() {
    return rows;
  }

  /**
   * Completes once the local copy reflects the outcome too, so that a client that writes a key
   * through this node can read it here (read your writes), even if another node leads.
   */
  @Override
  public CompletionStage<Boolean> write(List<Write> writes) {
    var copy = List.copyOf(writes);
    var ring = RingWrite.of(copy);
    return calls
        .orElseThrow(() -> new IllegalStateException("the key ring is not started"))
        .call(BucketGroups.REGION, new IndexCall.WriteKeyRing(ring), IndexReply.Flag.class)
        .thenCompose(
            made ->
                shown(() -> made.value() ? showsAll(copy) : showsConflict(copy))
                    .thenApply(seen -> made.value()));
  }

  private boolean showsAll(List<Write> writes) {
    return writes.stream()
        .allMatch(
            write -> {
              var version = version(write.id());
              return version > write.expectedVersion() || (write.value() == null && version == 0);
            });
  }

  private boolean showsConflict(List<Write> writes) {
    return writes.stream().anyMatch(write -> version(write.id()) != write.expectedVersion());
  }

  private long version(String id) {
    return read(id).map(Row::version).orElse(0L);
  }

  private synchronized CompletionStage<Boolean> shown(BooleanSupplier seen) {
    if (seen.getAsBoolean()) {
      return CompletableFuture.completedStage(true);
    }
    var done = new CompletableFuture<Boolean>();
    catchingUp.add(new CatchUp(seen, done));
    return done.completeOnTimeout(false, CATCH_UP.toMillis(), TimeUnit.MILLISECONDS);
  }
}
