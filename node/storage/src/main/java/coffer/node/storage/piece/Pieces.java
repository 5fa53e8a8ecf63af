package coffer.node.storage.piece;

import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.placement.Placement;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ReadTarget;
import coffer.node.storage.ShardSums;
import coffer.node.storage.StoredRange;
import coffer.node.storage.disk.LocalBlobs;
import coffer.stage.RequestScope;
import coffer.stage.StageFailure;
import coffer.stage.Timeline;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The pieces on any node, this one or another. Nothing blocks; stages fail with {@link
 * ChunkStoreException} or {@link PeerException}.
 */
public final class Pieces {
  /** Limit of blobs in one question. */
  public static final int BLOBS_MAX = ChunkPaths.BLOBS_MAX;

  private final LocalBlobs local;
  private final ChunkCalls calls;
  private final Members members;
  private final @Nullable RequestScope timed;

  public Pieces(LocalBlobs local, ChunkCalls calls, Members members) {
    this(local, calls, members, null);
  }

  private Pieces(
      LocalBlobs local, ChunkCalls calls, Members members, @Nullable RequestScope timed) {
    this.timed = timed;
    this.local = local;
    this.calls = calls;
    this.members = members;
  }

  /** The same pieces, whose reads count for the timeline of a request. */
  public Pieces within(RequestScope request) {
    return new Pieces(local, calls.within(request), members, request);
  }

  /** The same pieces, for reads from this node alone, which it answers in order. */
  public Pieces streamTo(Member node) {
    return isSelf(node) ? this : new Pieces(local, calls.streamTo(node), members, timed);
  }

  /**
   * The complete pieces of these blobs on a node. Their length is 0 if the node does not tell it.
   */
  public CompletionStage<List<HeldBlob>> at(Member node, List<String> blobIds) {
    return isSelf(node) || blobIds.isEmpty()
        ? Timeline.within(timed, () -> local.pieces(blobIds))
        : calls.pieces(node, blobIds);
  }

  /** Reads a chunk of a copy or a cell of a shard, which the caller must authenticate. */
  public CompletionStage<byte[]> read(Member node, String pieceId, int chunk, ReadTarget into) {
    return isSelf(node)
        ? Timeline.within(timed, () -> local.read(pieceId, chunk, into))
        : calls.read(node, pieceId, chunk);
  }

  /** Reads some bytes of a chunk or cell, which the caller must authenticate. */
  public CompletionStage<byte[]> readRange(Member node, String pieceId, StoredRange range) {
    return isSelf(node)
        ? Timeline.within(timed, () -> local.readRange(pieceId, range))
        : calls.readRange(node, pieceId, range);
  }

  /** Reads a chunk or cell that has its checksum on the node's disk. */
  public CompletionStage<byte[]> readChecked(Member node, String pieceId, int chunk) {
    return isSelf(node)
        ? Timeline.within(timed, () -> local.readVerified(pieceId, chunk))
        : calls.readChecked(node, pieceId, chunk);
  }

  public CompletionStage<ShardSums> sums(Member node, String shardId) {
    return isSelf(node) ? local.sums(shardId) : calls.sums(node, shardId);
  }

  /** Whether the node is likely to answer in time. */
  public boolean usable(Member node) {
    return isSelf(node) || calls.usable(node);
  }

  public boolean isSelf(Member node) {
    return Placement.same(node, members.self());
  }

  /** Whether a failure says that the piece is missing or damaged; any other may pass. */
  public static boolean isGone(Throwable failed) {
    return isDamaged(failed) || is(failed, ChunkStoreException.Kind.MISSING, PeerRefusal.NOT_FOUND);
  }

  /** Whether a failure says that the piece has a wrong checksum. */
  public static boolean isDamaged(Throwable failed) {
    return is(failed, ChunkStoreException.Kind.DAMAGED, PeerRefusal.GONE);
  }

  private static boolean is(Throwable failed, ChunkStoreException.Kind kind, PeerRefusal refusal) {
    return switch (StageFailure.cause(failed)) {
      case ChunkStoreException here -> here.kind() == kind;
      case PeerException.Refused there -> there.refusal() == refusal;
      default -> false;
    };
  }
}
