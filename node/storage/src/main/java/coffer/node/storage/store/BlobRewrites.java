package coffer.node.storage.store;

import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.BlobStore;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.disk.ChunkLayout;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.piece.Pieces;
import coffer.node.storage.piece.PlacedPiece;
import coffer.node.storage.write.BlobForm;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The coding of blobs whose ids say that they stay copies, by writing their ciphertext as a new
 * blob. There is no key to authenticate it, so two copies must have their checksums and agree.
 */
public final class BlobRewrites {
  /** Above all blobs that any release has left uncoded for their size. */
  private static final long BYTES_MAX = 8L << 20;

  private static final int WITNESSES = 2;

  private final BlobStore store;
  private final Pieces pieces;
  private final ClusterView view;
  private final LocalBlobs local;

  private final Suspects.Reports reports;

  BlobRewrites(BlobStore store, PieceReader.Parts reads) {
    this.store = store;
    this.pieces = reads.pieces();
    this.view = reads.view();
    this.local = reads.local();
    this.reports = reads.reports();
  }

  /** Whether the id of a blob forbids coding it, although a new blob of its length is coded. */
  public static boolean suits(String blobId, long storedBytes) {
    return !PieceId.isCodable(blobId)
        && storedBytes >= BlobForm.SMALL_BYTES_MIN
        && storedBytes < BYTES_MAX;
  }

  /** Whether new blobs are likely to get all their shards now, with room for both forms. */
  public boolean arePossible(Scope scope) {
    var map = view.map();
    return map.code(scope).isPresent()
        && scope.among(map.members()).stream().allMatch(pieces::usable)
        && local.drivesAbsent() == 0
        && !local.isRoomScarce();
  }

  /**
   * Writes a blob again, and returns the new id once a shard has been read from every slot. After a
   * failure the new blob is deleted.
   */
  public CompletionStage<String> rewrite(Scope scope, String blobId, long storedBytes) {
    var copies = view.map().copies(scope, blobId).stream().limit(WITNESSES).toList();
    var writer = store.begin(scope, OptionalLong.of(storedBytes));
    var copied = CompletableFuture.<Void>completedFuture(null);
    for (int chunk = 0; chunk < ChunkLayout.chunksFor(storedBytes); chunk++) {
      int number = chunk;
      long length =
          Math.min(BlobStore.CHUNK_BYTES, storedBytes - (long) chunk * BlobStore.CHUNK_BYTES);
      copied =
          copied
              .thenCompose(_ -> agreed(copies, number, length))
              .thenCompose(bytes -> writer.append(bytes, bytes.length));
    }
    return copied
        .thenCompose(_ -> writer.finish())
        .whenComplete(
            (_, failed) -> {
              if (failed != null) {
                writer.abandon();
              }
            })
        .thenCompose(_ -> confirm(scope, writer))
        .whenComplete(
            (_, failed) -> {
              if (failed != null) {
                discard(scope, writer.blobId());
              }
            });
  }

  /** Deletes a new blob that no row has taken. */
  public void discard(Scope scope, String blobId) {
    store.discard(scope, blobId);
  }

  private CompletionStage<byte[]> agreed(List<Slot> copies, int chunk, long length) {
    return readCopy(copies.getFirst(), copies.getLast(), chunk)
        .thenCombine(
            readCopy(copies.getLast(), copies.getFirst(), chunk),
            (one, other) -> {
              if (one.length != length || !Arrays.equals(one, other)) {
                throw new IllegalStateException(
                    "the copies of blob " + copies.getFirst().piece().blobId() + " differ");
              }
              return one;
            });
  }

  /** Reports a copy that is missing or damaged, so that the next attempt finds it repaired. */
  private CompletionStage<byte[]> readCopy(Slot copy, Slot other, int chunk) {
    return read(copy, chunk)
        .whenComplete(
            (_, failed) -> {
              if (failed != null && Pieces.isGone(failed)) {
                var map = view.map();
                PlacedPiece.of(map, copy)
                    .ifPresent(piece -> reports.report(piece, map.member(other.nodeId())));
              }
            });
  }

  private CompletionStage<String> confirm(Scope scope, BlobWriter writer) {
    var reads =
        view.map().slots(scope, writer.blobId()).stream()
            .map(slot -> read(slot, 0).thenAccept(_ -> {}).toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new);
    return CompletableFuture.allOf(reads).thenApply(_ -> writer.blobId());
  }

  private CompletionStage<byte[]> read(Slot slot, int chunk) {
    var node = view.map().member(slot.nodeId()).orElseThrow();
    return pieces.readChecked(node, slot.piece().text(), chunk);
  }
}
