package coffer.node.storage.piece;

import coffer.node.peer.partition.Digest;
import coffer.node.storage.disk.LocalBlobs;
import java.time.Duration;
import java.util.BitSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The partitions in which this node certainly has no piece, so that it need not hear of their
 * garbage. In any doubt the answer names none, which only costs the node more lookups.
 */
final class VacantPartitions {
  /** A catalogue can take minutes after a start, and the caller would think this node slow. */
  static final Duration WAIT_MAX = Duration.ofMillis(500);

  private final LocalBlobs local;
  private final Duration waitMax;
  private final AtomicBoolean reading = new AtomicBoolean();

  VacantPartitions(LocalBlobs local, Duration waitMax) {
    this.waitMax = waitMax;
    this.local = local;
  }

  /** Reads the catalogue's digests, for one caller at a time. Never blocks or fails. */
  CompletionStage<BitSet> find() {
    if (!reading.compareAndSet(false, true)) {
      return CompletableFuture.completedStage(new BitSet());
    }
    return CompletableFuture.supplyAsync(this::read, Thread::startVirtualThread)
        .handle(
            (vacant, failed) -> {
              reading.set(false);
              return failed == null ? vacant : new BitSet();
            })
        // A copy times out, since a stage that is already complete would skip the handler above.
        .copy()
        .completeOnTimeout(new BitSet(), waitMax.toMillis(), TimeUnit.MILLISECONDS);
  }

  private BitSet read() {
    var vacant = new BitSet();
    if (!listsAllPieces()) {
      return vacant;
    }
    var digests = local.catalogue().digests();
    for (int partition = 0; partition < digests.size(); partition++) {
      vacant.set(partition, digests.get(partition).equals(Digest.EMPTY));
    }
    // A drive that fails during the reading is left out of the digests.
    return listsAllPieces() ? vacant : new BitSet();
  }

  private boolean listsAllPieces() {
    return local.catalogue().complete() && local.drivesAbsent() == 0;
  }
}
