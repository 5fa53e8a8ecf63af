package coffer.node.storage.write;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.PlacedBlob;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobStore;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.CheckedWriter;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.erasure.CodingResources;
import coffer.node.storage.piece.ChunkCalls;
import coffer.node.storage.piece.PieceOpener;
import coffer.node.storage.piece.PieceWriter;
import coffer.node.storage.piece.PlacedPiece;
import coffer.node.storage.quorum.RestartPolicy;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.ArrayList;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The start of new blobs: as shards where that is possible now, otherwise as copies. Safe for use
 * by several threads.
 */
public final class BlobWrites {
  private static final Logger LOG = LoggerFactory.getLogger(BlobWrites.class);

  private final LocalBlobs local;
  private final ChunkCalls calls;
  private final ClusterView view;
  private final MinRedundancy minimum;
  private final CodingResources resources;
  private final Consumer<PlacedBlob> placed;
  private final BiConsumer<Scope, String> discard;
  private final QuorumWriter.Shared shared;
  private final ShortWrites shortWrites;

  /**
   * One attempt to write a blob, with the cluster's map of that moment.
   *
   * @param spare the number of pieces that it must be able to lose
   */
  private record NewBlob(
      ClusterMap map,
      Scope scope,
      String id,
      OptionalLong storedBytes,
      int spare,
      PieceOpener opener) {
    boolean isToBeCoded() {
      return map.code(scope).isPresent() && PieceId.isCodable(id);
    }
  }

  /**
   * @param placed learns where each upload was flushed; it must not block
   * @param discard deletes all pieces of a blob that a restart has replaced
   */
  public BlobWrites(
      LocalBlobs local,
      ChunkCalls calls,
      ClusterView view,
      MinRedundancy minimum,
      CodingResources resources,
      Consumer<PlacedBlob> placed,
      BiConsumer<Scope, String> discard) {
    this.local = local;
    this.calls = calls;
    this.view = view;
    this.minimum = minimum;
    this.resources = resources;
    this.placed = placed;
    this.discard = discard;
    var nanoTime = resources.nanoTime();
    var timer = resources.timer();
    shared =
        new QuorumWriter.Shared(
            nanoTime, timer, new Stragglers(nanoTime, timer), new AvoidedNodes(nanoTime));
    shortWrites = new ShortWrites(nanoTime, timer);
  }

  /** The blobs that were acknowledged without all their pieces. */
  public ShortWrites shortWrites() {
    return shortWrites;
  }

  /**
   * Starts a blob with a new id.
   *
   * @param storedBytes the whole length, if known
   * @throws StoreException ServiceUnavailable when too few nodes or drives can take it
   */
  public BlobWriter upload(Scope scope, OptionalLong storedBytes, BlobForm form) {
    // Other nodes may have room for the pieces, but the row has to be stored here too.
    requireRoom(0);
    var opener = new PieceOpener(local, calls, view.self(), /* restoring= */ false);
    return write(
        newBlob(scope, storedBytes, form, opener),
        () -> {
          minimum.require(local, view.map());
          return newBlob(scope, storedBytes, form, opener.forRestart());
        });
  }

  /**
   * Checks that this node has room for so many bytes, with the required redundancy.
   *
   * @throws StoreException with the cause, if it has not
   */
  public void requireRoom(long bytes) {
    minimum.require(local, view.map());
    try {
      local.requireRoom(bytes);
    } catch (ChunkStoreException full) {
      throw StorageFailures.refused(full);
    }
  }

  private NewBlob newBlob(
      Scope scope, OptionalLong storedBytes, BlobForm form, PieceOpener opener) {
    var map = view.map();
    var fresh = local.newBlobId(storedBytes);
    var id =
        switch (form) {
          case NEVER -> map.layout(scope).isPresent() ? BlobId.parse(fresh).uncoded().hex() : fresh;
          case SMALL -> BlobId.parse(fresh).small().hex();
          case LARGE -> fresh;
        };
    return new NewBlob(map, scope, id, storedBytes, minimum.spare(), opener);
  }

  /**
   * Starts a blob of a backup, which keeps its id. It is not refused for a {@code min-redundancy}
   * that the store can never give.
   */
  public BlobWriter restore(Scope scope, String blobId, long storedBytes) {
    var map = view.map();
    var length = OptionalLong.of(storedBytes);
    int spare = Math.clamp(map.slots(scope, blobId).size() - 1, 0, minimum.spare());
    var opener = new PieceOpener(local, calls, view.self(), /* restoring= */ true);
    return write(
        new NewBlob(map, scope, blobId, length, spare, opener),
        () -> new NewBlob(map, scope, blobId, length, spare, opener.forRestart()));
  }

  /**
   * @param again gives the blob that takes its place after a loss of the quorum
   */
  private BlobWriter write(NewBlob blob, Supplier<NewBlob> again) {
    var first = shardPlan(blob).map(plan -> shards(blob, plan)).orElseGet(() -> copies(blob));
    var writer =
        first.canRestart()
            ? new RestartingBlob(
                first,
                () -> copies(again.get()),
                lost -> discard.accept(blob.scope, lost),
                resources.timer())
            : first;
    return CheckedWriter.ofUpload(writer, blob.storedBytes, local.violations());
  }

  /** Empty unless the blob is to be coded, and can be now. */
  private Optional<ShardPlan> shardPlan(NewBlob blob) {
    if (!blob.isToBeCoded()) {
      return Optional.empty();
    }
    return ShardPlan.of(blob.map, blob.scope, blob.id, blob.spare, node -> room(blob.opener, node))
        .filter(plan -> !lacksRoom(blob.opener.self(), plan));
  }

  /**
   * How many shards a node can take. A busy node gets its shards, since copies would add to its
   * load. Other nodes tell of a lack of drives only by refusing shards.
   */
  private int room(PieceOpener opener, Member node) {
    if (!opener.reachable(node)
        || shared.avoided().contains(node)
        || shared.stragglers().isSlow(node)) {
      return 0;
    }
    return Placement.same(node, opener.self()) ? local.drives() : Code.WIDTH_MAX;
  }

  /** Whether all shards belong on this node, and one is left out because a drive is full. */
  private boolean lacksRoom(Member self, ShardPlan plan) {
    return plan.shards().stream().allMatch(shard -> shard.isOn(self))
        && MinRedundancy.lacksRoom(local, plan.code().width());
  }

  private QuorumWriter shards(NewBlob blob, ShardPlan plan) {
    // A piece that was finished early must never have the id that a row names.
    var restart =
        blob.opener.restoring() ? RestartPolicy.WITHIN_FIRST_STRIPE : RestartPolicy.ALWAYS;
    return new QuorumWriter(
        new WritePlan(blob.id, plan.shards(), plan.spares(), plan.quorum(), restart),
        writer -> new ShardStriping(writer, plan.code(), blob.storedBytes, local, resources),
        new OfBlob(blob, ShardStriping.shardBytes(blob.id, plan.code(), blob.storedBytes)),
        shared);
  }

  private QuorumWriter copies(NewBlob blob) {
    if (blob.isToBeCoded()) {
      resources.counts().asCopies.increment();
    }
    var planned = CopyPlan.of(blob.map, blob.scope, blob.id, blob.spare);
    if (planned.targets().isEmpty()) {
      LOG.error("no known node can store a blob of {}", blob.scope.id());
      throw new StoreException(Failure.UNAVAILABLE);
    }
    // A full drive counts, so that it refuses its copy.
    int drives = local.drives() + local.fullDrives().size();
    var plan =
        planned.limited(blob.opener.self(), drives).among(node -> takesCopy(blob.opener, node));
    if (plan.targets().size() <= blob.spare) {
      throw minimum.unmet();
    }
    var restart = canRestart(blob, plan) ? RestartPolicy.ALWAYS : RestartPolicy.NEVER;
    return new QuorumWriter(
        new WritePlan(blob.id, plan.pieces(blob.id), plan.spares(), plan.quorum(), restart),
        writer -> new CopyStriping(writer, blob.storedBytes),
        new OfBlob(blob, blob.storedBytes),
        shared);
  }

  /**
   * A backlog is no reason to leave out a node that is working it off. Uploads wait for such a
   * node, so the backlog cannot grow beyond the memory that they were admitted with.
   */
  private boolean takesCopy(PieceOpener opener, Member node) {
    return opener.usable(node)
        || (shared.stragglers().isAwaited(node) && calls.answersInTime(node));
  }

  /**
   * Whether copies gain by a restart. A single chunk goes to the spares by itself, and nothing is
   * left of an only copy that fails. A packed blob cannot be finished early. The new copies of a
   * restore would have the ids of those that are being deleted.
   */
  private static boolean canRestart(NewBlob blob, CopyPlan plan) {
    boolean onlyHere =
        plan.spares().isEmpty()
            && plan.targets().size() == 1
            && Placement.same(plan.targets().getFirst(), blob.opener.self());
    return blob.storedBytes.orElse(Long.MAX_VALUE) > BlobStore.CHUNK_BYTES
        && !onlyHere
        && BlobId.parse(blob.id).lane() != BlobId.Lane.PACKED
        && !blob.opener.restoring();
  }

  /** The surroundings of one blob's writer. */
  private final class OfBlob implements QuorumWriter.Surroundings {
    private final NewBlob blob;
    private final OptionalLong pieceBytes;

    OfBlob(NewBlob blob, OptionalLong pieceBytes) {
      this.blob = blob;
      this.pieceBytes = pieceBytes;
    }

    @Override
    public PieceWriter open(PlacedPiece piece) {
      return blob.opener.open(piece.node(), piece.piece(), pieceBytes);
    }

    @Override
    public boolean reachable(Member node) {
      return blob.opener.reachable(node);
    }

    /** Checks the quorum once more, reports where the pieces are, and protects them. */
    @Override
    public void acknowledging(FlushedPieces flushed, CompletionStage<FlushedPieces> ended) {
      var check =
          new QuorumCheck(blob.scope.among(blob.map.members()), blob.spare, local.violations());
      check.require(blob.id, flushed);
      boolean coded = flushed.needed() > 1;
      if (coded) {
        resources.counts().asShards.increment();
      }
      if (!blob.opener.restoring()) {
        var holders = new ArrayList<String>();
        flushed.holders().forEach(node -> holders.add(node.nodeId()));
        placed.accept(
            new PlacedBlob(blob.scope.id(), blob.id, holders, flushed.needed(), blob.spare));
      }
      shortWrites.follow(
          blob.scope, blob.map.slots(blob.scope, blob.id), /* awaited= */ coded, ended);
      blob.opener
          .check()
          .acknowledged(left -> check.isDurable(new FlushedPieces(left, flushed.needed())));
    }
  }
}
