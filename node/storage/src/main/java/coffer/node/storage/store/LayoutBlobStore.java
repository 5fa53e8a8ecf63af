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

  private final Optional<Discards> discards;

  /**
   * The index that refers to the blobs of a store.
   *
   * @param placed learns where each new blob was flushed; it must not block
   * @param blobs is asked before the blob of a failed write is deleted
   * @param workers gets the worker that deletes those blobs
   */
  public record Index(Consumer<PlacedBlob> placed, BlobList blobs, Workers workers) {}

  /**
   * @param suspects receives reports of missing or damaged pieces on this node
   * @param index empty where nothing refers to the blobs
   */
  public LayoutBlobStore(
      LocalBlobs local,
      ChunkCalls calls,
      ClusterView view,
      DamageReports suspects,
      MinRedundancy minimum,
      Optional<Index> index) {
    this(local, calls, view, suspects, minimum, index, CodingResources.ofProcess());
  }

  /** With threads, memory and a clock of the caller's choice. */
  public LayoutBlobStore(
      LocalBlobs local,
      ChunkCalls calls,
      ClusterView view,
      DamageReports suspects,
      MinRedundancy minimum,
      Optional<Index> index,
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
            blob -> index.ifPresent(of -> of.placed().accept(blob)),
            this::discard);
    garbage = new GarbageQueues(local, calls, view, resources.nanoTime());

    var pieces = new Pieces(local, calls, view);
    reads =
        new PieceReader.Parts(
            local, pieces, view, this::report, new ReadTimes(resources.nanoTime()), resources);
    discards = index.map(of -> new Discards(this, of.blobs(), local.violations(), of.workers()));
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
