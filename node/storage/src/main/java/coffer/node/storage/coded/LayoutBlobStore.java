package coffer.node.storage.coded;

import coffer.node.peer.Member;
import coffer.node.peer.partition.BlobList;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.PlacedBlob;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobReader;
import coffer.node.storage.BlobStore;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.CheckedWriter;
import coffer.node.storage.DueGarbage;
import coffer.node.storage.Spool;
import coffer.node.storage.disk.DamageReports;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.disk.StandaloneBlobStore;
import coffer.node.storage.replica.ChunkCalls;
import coffer.node.storage.replica.GarbageQueues;
import coffer.node.storage.replica.MinRedundancy;
import coffer.node.storage.replica.PieceWriters;
import coffer.node.storage.replica.Pieces;
import coffer.node.storage.replica.QuorumWriter;
import coffer.node.storage.replica.QuorumWriter.Flushed;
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
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The blob store of a cluster or a standalone node. New blobs go where the {@link ClusterMap} puts
 * them, as shards or copies. A node without peers and without a layout uses its disk directly.
 */
public final class LayoutBlobStore implements BlobStore {
  private static final Logger LOG = LoggerFactory.getLogger(LayoutBlobStore.class);

  private final LocalBlobs local;
  private final StandaloneBlobStore disk;
  private final ChunkCalls calls;
  private final ClusterView view;

  private final DamageReports suspects;
  private final MinRedundancy minimum;
  private final CodedWrites writes;
  private final PieceReader.Parts reads;
  private final GarbageQueues garbage;
  private final ShortWrites shortWrites;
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

  LayoutBlobStore(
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
    disk = new StandaloneBlobStore(local);
    writes = new CodedWrites(resources, minimum);
    garbage = new GarbageQueues(local, calls, view, resources.nanoTime());
    shortWrites = new ShortWrites(resources.nanoTime(), resources.timer());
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
    var map = view.map();
    return begin(map, scope, storedBytes, Coding.of(map.code(scope), storedBytes));
  }

  private BlobWriter begin(ClusterMap map, Scope scope, OptionalLong storedBytes, Coding coding) {
    return CheckedWriter.ofUpload(
        newWriter(map, scope, storedBytes, coding), storedBytes, local.violations());
  }

  private BlobWriter newWriter(
      ClusterMap map, Scope scope, OptionalLong storedBytes, Coding coding) {
    minimum.require(local, map);
    if (isAlone(map, scope)) {
      return disk.begin(scope, storedBytes);
    }
    // As for small objects, although other nodes may have room: the row has to be stored here too.
    disk.requireRoom(0);
    var writers = new PieceWriters(local, calls, view.self(), /* restoring= */ false);
    var first =
        writes.begin(writers, map, scope, newId(map, scope, storedBytes, coding), storedBytes);
    // A single chunk is at hand until the end, and spares take it by themselves.
    if (storedBytes.orElse(Long.MAX_VALUE) <= CHUNK_BYTES && !(first instanceof CodedBlob)) {
      return reporting(map, scope, writers, first);
    }
    return restarting(
        scope,
        reporting(map, scope, writers, first),
        () -> {
          var now = view.map();
          minimum.require(local, now);
          var blobId = newId(now, scope, storedBytes, coding);
          var next = writers.forRestart();
          return reporting(now, scope, next, writes.copies(next, now, scope, blobId, storedBytes));
        });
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

  /** As {@link #checked}, and tells the listener where the blob is. */
  private QuorumWriter reporting(
      ClusterMap map, Scope scope, PieceWriters pieces, QuorumWriter writer) {
    return checked(
        map, scope, pieces, writer, flushed -> reportPlacement(scope, writer.blobId(), flushed));
  }

  /** Checks the quorum before the blob is acknowledged, and protects its pieces from then on. */
  private QuorumWriter checked(
      ClusterMap map,
      Scope scope,
      PieceWriters pieces,
      QuorumWriter writer,
      Consumer<Flushed> report) {
    var quorum = new QuorumCheck(scope.among(map.members()), minimum.spare(), local.violations());
    return new ReportingWriter(
        writer,
        flushed -> {
          quorum.require(writer.blobId(), flushed);
          report.accept(flushed);
          shortWrites.follow(scope, map.slots(scope, writer.blobId()), writer.ended());
          pieces
              .check()
              .acknowledged(left -> quorum.isDurable(new Flushed(left, flushed.needed())));
        });
  }

  private void reportPlacement(Scope scope, String blobId, Flushed flushed) {
    placements.ifPresent(
        listener -> {
          var holders = flushed.holders().stream().map(Member::nodeId).toList();
          listener.accept(
              new PlacedBlob(scope.id(), blobId, holders, flushed.needed(), minimum.spare()));
        });
  }

  private String newId(ClusterMap map, Scope scope, OptionalLong storedBytes, Coding coding) {

    boolean laidOut = map.layout(scope).isPresent();
    var blobId = local.newBlobId(storedBytes);
    return switch (coding) {
      case NEVER -> laidOut ? BlobId.parse(blobId).uncoded().hex() : blobId;
      case SMALL -> BlobId.parse(blobId).small().hex();
      case LARGE -> blobId;
    };
  }

  private BlobWriter restarting(Scope scope, QuorumWriter first, Supplier<QuorumWriter> again) {
    return new RestartingBlob(
        first, again, lost -> discard(scope, lost), reads.resources().timer());
  }

  @Override
  public BlobWriter beginUncoded(Scope scope, OptionalLong storedBytes) {
    return begin(view.map(), scope, storedBytes, Coding.NEVER);
  }

  @Override
  public BlobWriter restore(Scope scope, String blobId, long storedBytes) {
    return CheckedWriter.ofUpload(
        restoringWriter(scope, blobId, storedBytes),
        OptionalLong.of(storedBytes),
        local.violations());
  }

  private BlobWriter restoringWriter(Scope scope, String blobId, long storedBytes) {
    var map = view.map();
    if (isAlone(map, scope)) {
      return disk.restore(scope, blobId, storedBytes);
    }
    var writers = new PieceWriters(local, calls, view.self(), /* restoring= */ true);
    var length = OptionalLong.of(storedBytes);
    return restarting(
        scope,
        checked(map, scope, writers, writes.begin(writers, map, scope, blobId, length), _ -> {}),
        () -> {
          var next = writers.forRestart();
          return checked(
              map, scope, next, writes.copies(next, map, scope, blobId, length), _ -> {});
        });
  }

  private boolean isAlone(ClusterMap map, Scope scope) {
    return map.members().size() == 1
        && isSelf(map.members().getFirst())
        && map.layout(scope).isEmpty();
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
    minimum.require(local, view.map());
    disk.requireRoom(bytes);
  }

  @Override
  public BlobReader open(Scope scope, String blobId, long storedBytes) {
    var map = view.map();
    // Several drives may have pieces of an earlier layout.
    if (isAlone(map, scope) && local.drives() == 1) {
      return disk.open(scope, blobId, storedBytes);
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
    return shortWrites;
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
    var all = disk.delete(scope, blobIds);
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
