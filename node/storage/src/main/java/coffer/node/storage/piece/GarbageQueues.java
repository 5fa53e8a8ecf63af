package coffer.node.storage.piece;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.Placement;
import coffer.node.storage.DueGarbage;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.disk.LocalBlobs;
import coffer.stage.Reason;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The delivery of garbage to the nodes that may hold it. Each node has its own queue of batches, so
 * a slow one delays no other. The caller limits the number of unfinished batches.
 *
 * <p>The layout alone does not say where pieces are: they may be on the nodes of an earlier layout,
 * or on stand-ins. So a node is spared a blob only if it has no slot for it, and has itself said
 * that it has no piece in the blob's partition. That answer counts for blobs that were garbage long
 * before it, since nobody writes or moves those. Nodes that are down or fail leave their pieces to
 * the sweep.
 */
public final class GarbageQueues {
  private static final Logger LOG = LoggerFactory.getLogger(GarbageQueues.class);

  /** The longest use of an answer, so that an added drive with old pieces is soon noticed. */
  private static final Duration ANSWER_AGE_MAX = Duration.ofMinutes(5);

  private final LocalBlobs local;
  private final ChunkCalls calls;
  private final ClusterView view;
  private final LongSupplier nanoTime;
  private final Map<String, NodeQueue> queues = new ConcurrentHashMap<>();

  /** The partitions in which a node had no piece, at some time after it was asked. */
  private record Vacancy(BitSet partitions, long askedAt) {}

  /**
   * @param nanoTime a monotonic clock
   */
  public GarbageQueues(
      LocalBlobs local, ChunkCalls calls, ClusterView view, LongSupplier nanoTime) {
    this.local = local;
    this.calls = calls;
    this.view = view;
    this.nanoTime = nanoTime;
  }

  /** As {@link coffer.node.storage.BlobStore#collect}. */
  public CompletionStage<Boolean> add(DueGarbage garbage) {
    var map = view.map();
    var self = view.self();
    queues.keySet().removeIf(node -> !node.equals(self.nodeId()) && map.member(node).isEmpty());
    var all = queue(self).add(() -> deleteHere(garbage));
    var others =
        garbage.scope().among(map.members()).stream()
            .filter(member -> !Placement.same(member, self))
            .toList();
    var planned = others.isEmpty() ? Map.<String, Set<String>>of() : blobsBySlotNode(map, garbage);
    for (var node : others) {
      var queue = queue(node);
      var inSlots = planned.getOrDefault(node.nodeId(), Set.of());
      var there = queue.add(() -> deleteThere(node, queue, garbage, inSlots));
      all = all.thenCombine(there, Boolean::logicalAnd);
    }
    return all;
  }

  private NodeQueue queue(Member node) {
    return queues.computeIfAbsent(node.nodeId(), _ -> new NodeQueue());
  }

  /** A repair that began before the blob became garbage may still fill one of these slots. */
  private static Map<String, Set<String>> blobsBySlotNode(ClusterMap map, DueGarbage garbage) {
    var planned = new HashMap<String, Set<String>>();
    for (var blobId : garbage.blobIds()) {
      Stream.concat(
              map.slots(garbage.scope(), blobId).stream(),
              map.copies(garbage.scope(), blobId).stream())
          .forEach(
              slot -> planned.computeIfAbsent(slot.nodeId(), _ -> new HashSet<>()).add(blobId));
    }
    return planned;
  }

  private CompletionStage<Boolean> deleteHere(DueGarbage garbage) {
    return ifStillDue(garbage, () -> StorageFailures.translate(local.deleteAll(garbage.blobIds())));
  }

  private CompletionStage<Boolean> deleteThere(
      Member node, NodeQueue queue, DueGarbage garbage, Set<String> inSlots) {
    if (!calls.usable(node)) {
      return CompletableFuture.completedStage(true);
    }
    var vacant =
        inSlots.containsAll(garbage.blobIds())
            ? CompletableFuture.completedStage(new BitSet())
            : queue.vacantPartitions(node, garbage.age());
    return vacant
        .thenApply(
            partitions ->
                garbage.blobIds().stream()
                    .filter(blob -> inSlots.contains(blob) || !partitions.get(Partitions.of(blob)))
                    .toList())
        .thenCompose(mayHold -> ifStillDue(garbage, () -> calls.delete(node, mayHold)))
        .exceptionally(
            failed -> {
              LOG.debug("cannot delete blobs on node {}: {}", node.nodeId(), Reason.of(failed));
              return true;
            });
  }

  private static CompletionStage<Boolean> ifStillDue(
      DueGarbage garbage, Supplier<CompletionStage<Void>> deletion) {
    return garbage.stillDue().getAsBoolean()
        ? deletion.get().thenApply(_ -> true)
        : CompletableFuture.completedStage(false);
  }

  /** The batches of one node, which it gets one at a time, and its last answer. */
  private final class NodeQueue {
    // Guarded by this.
    private CompletionStage<?> last = CompletableFuture.completedStage(true);

    private volatile Optional<Vacancy> vacancy = Optional.empty();

    synchronized CompletionStage<Boolean> add(Supplier<CompletionStage<Boolean>> deletion) {
      var done = last.handle((_, _) -> true).thenCompose(_ -> deletion.get());
      last = done;
      return done;
    }

    /**
     * Reuses an answer that is younger than half the garbage's age. The other half is for the last
     * writes of its pieces. A node that does not answer may hold anything.
     */
    CompletionStage<BitSet> vacantPartitions(Member node, Duration garbageAge) {
      long now = nanoTime.getAsLong();
      var half = garbageAge.dividedBy(2);
      long ageMax = (half.compareTo(ANSWER_AGE_MAX) < 0 ? half : ANSWER_AGE_MAX).toNanos();
      var known = vacancy.filter(answer -> now - answer.askedAt() < ageMax);
      if (known.isPresent()) {
        return CompletableFuture.completedStage(known.get().partitions());
      }
      return calls
          .vacant(node)
          .exceptionally(_ -> new BitSet())
          .thenApply(
              partitions -> {
                vacancy = Optional.of(new Vacancy(partitions, now));
                return partitions;
              });
    }
  }
}
