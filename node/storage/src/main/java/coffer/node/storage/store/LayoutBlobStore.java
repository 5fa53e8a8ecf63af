package coffer.node.storage.store;

import coffer.node.peer.Member;
import coffer.node.peer.partition.BlobList;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.PlacedBlob;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobReader;
import coffer.node.storage.BlobStore;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.DueGarbage;
import coffer.node.storage.Spool;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.disk.DamageReports;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.erasure.CodingCounts;
import coffer.node.storage.erasure.CodingResources;
import coffer.node.storage.piece.ChunkCalls;
import coffer.node.storage.piece.GarbageQueues;
import coffer.node.storage.piece.Pieces;
import coffer.node.storage.piece.PlacedPiece;
import coffer.node.storage.write.BlobForm;
import coffer.node.storage.write.BlobWrites;
import coffer.node.storage.write.MinRedundancy;
import coffer.node.storage.write.ShortWrites;
import coffer.stage.Reason;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.worker.Workers;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The blob store of a cluster or a standalone node. New blobs go where the {@link ClusterMap} puts
 * them, as shards or copies.
 */
public final class LayoutBlobStore implements BlobStore {
  private static final Logger LOG = LoggerFactory.getLogger(LayoutBlobStore.class);

  private final LocalBlobs local;

  private final ChunkCalls calls;
  private final ClusterView view;

  private final DamageReports suspects;
  private final MinRedundancy minimum;
  private final BlobWrites writes;
  private final PieceReader.Parts reads;
  private final GarbageQueues garbage;

  private volatile Optional<Consumer<PlacedBlob>> placements = Optional.empty();
  private volatile Optional<Discards> discards = Optional.empty();

  /**
   * @param suspects receives reports of missing or damaged pieces on this node
   */
  public LayoutBlobStore(
      LocalBlobs local,
      ChunkCalls calls,
      ClusterView view,
      DamageReports suspects,
      MinRedundancy minimum) {
    this(local, calls, view, suspects, minimum, CodingResources.ofProcess());
  }

  /** With threads, memory and a clock of the caller's choice. */
  public LayoutBlobStore(
      LocalBlobs local,
      ChunkCalls calls,
      ClusterView view,
      DamageReports suspects,
      MinRedundancy minimum,
      CodingResources resources) {
    this.minimum = minimum;
    this.local = local;
    this.calls = calls;
    this.view = view;

    this.suspects = suspects;

    writes =
        new BlobWrites(
            local,
            calls,
            view,
            minimum,
            resources,
            blob -> placements.ifPresent(listener -> listener.accept(blob)),
            this::discard);
    garbage = new GarbageQueues(local, calls, view, resources.nanoTime());

    var pieces = new Pieces(local, calls, view);
    reads =
        new PieceReader.Parts(
            local, pieces, view, this::report, new ReadTimes(resources.nanoTime()), resources);
  }

  /** The store of a standalone node, with any number of drives. */
  public static LayoutBlobStore standalone(
      LocalBlobs local, ClusterView view, DamageReports suspects, MinRedundancy minimum) {
    return new LayoutBlobStore(local, ChunkCalls.none(), view, suspects, minimum);
  }

  @Override
  public BlobWriter begin(Scope scope, OptionalLong storedBytes) {

    return writes.upload(scope, storedBytes, BlobForm.of(view.map().code(scope), storedBytes));
  }

  @Override
  public BlobWriter beginUncoded(Scope scope, OptionalLong storedBytes) {
    return writes.upload(scope, storedBytes, BlobForm.NEVER);
  }

  @Override
  public BlobWriter restore(Scope scope, String blobId, long storedBytes) {
    return writes.restore(scope, blobId, storedBytes);
  }

  private boolean isAlone(ClusterMap map, Scope scope) {
    return map.members().size() == 1
        && isSelf(map.members().getFirst())
        && map.layout(scope).isEmpty();
  }

  /** Sets the listener that learns where each new blob was flushed; it must not block. */
  public void onPlaced(Consumer<PlacedBlob> listener) {
    placements = Optional.of(listener);
  }

  /** Has each blob of a failed write looked up in the list before it is deleted. */
  public void checkDiscards(BlobList list, Workers workers) {
    discards = Optional.of(new Discards(this, list, local.violations(), workers));
  }

  @Override
  public void discard(Scope scope, String blobId) {
    discards.ifPresentOrElse(
        checked -> checked.add(scope, blobId), () -> BlobStore.super.discard(scope, blobId));
  }

  private boolean isSelf(Member member) {
    return Placement.same(member, view.self());
  }

  @Override
  public Spool spool() {
    return local.spool();
  }

  @Override
  public void requireRoom(long bytes) {
    writes.requireRoom(bytes);
  }

  @Override
  public BlobReader open(Scope scope, String blobId, long storedBytes) {
    var map = view.map();

    // Several drives may have pieces of an earlier layout.
    if (isAlone(map, scope) && local.drives() == 1) {
      return new SoleCopyReader(local, blobId, storedBytes);
    }
    if (map.members().stream().noneMatch(scope::contains)) {
      throw new StoreException(Failure.UNAVAILABLE);
    }
    return new PieceReader(reads.ofRequest(), scope, blobId, storedBytes);
  }

  /** The means to code blobs whose ids say that they stay copies. */
  public BlobRewrites rewrites() {
    return new BlobRewrites(this, reads);
  }

  public MinRedundancy minRedundancy() {
    return minimum;
  }

  public ShortWrites shortWrites() {
    return writes.shortWrites();
  }

  public CodingCounts counts() {
    return reads.resources().counts();
  }

  private void report(PlacedPiece placed, Optional<Member> goodCopy) {
    var good = goodCopy.orElseGet(view::self).nodeId();
    if (isSelf(placed.node())) {
      suspects.suspect(placed.piece().text(), good);
    } else {
      calls.verify(placed.node(), placed.piece().text(), good);
    }
  }

  @Override
  public CompletionStage<Boolean> collect(DueGarbage due) {
    return garbage.add(due);
  }

  /** Nodes that are down collect the blobs as garbage later. */
  @Override
  public CompletionStage<Void> delete(Scope scope, List<String> blobIds) {
    var all = StorageFailures.translate(local.deleteAll(blobIds));
    for (var member : scope.among(view.map().members())) {
      if (!isSelf(member) && calls.usable(member)) {
        var there =
            calls
                .delete(member, blobIds)
                .exceptionallyCompose(
                    failed -> {
                      LOG.debug(
                          "cannot delete blobs on node {}: {}", member.nodeId(), Reason.of(failed));
                      return CompletableFuture.completedFuture(null);
                    });
        all = all.thenCombine(there, (here, done) -> here);
      }
    }
    return all;
  }
}
