package coffer.node.backup.service;

import coffer.node.backup.service.NodeCall.Chunk;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.BlobStore;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.disk.ChunkLayout;
import coffer.node.storage.disk.LocalBlobs;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * The blobs that one connection restores. Blobs that are here already, from a restore that was
 * interrupted, are kept. Blocks; not safe for use by several threads.
 */
final class RestoredBlobs implements AutoCloseable {
  /** Enough to share a flush, and a small part of a disk's queue. */
  private static final int FINISHING_MAX = 256;

  private final BlobStore blobs;
  private final LocalBlobs disk;
  private final ClusterView view;

  /** The blob whose last chunk has not come. */
  private Optional<BlobWriter> open = Optional.empty();

  /** The id of a blob that is skipped, since it is here. */
  private String skipped = "";

  RestoredBlobs(BlobStore blobs, LocalBlobs disk, ClusterView view) {
    this.view = view;
    this.blobs = blobs;
    this.disk = disk;
  }

  /** Returns when all blobs that end with these chunks are durable. */
  void write(Scope scope, List<Chunk> chunks, ByteBuffer data) {
    var finished = new ArrayDeque<CompletableFuture<Void>>();
    var present = present(scope, chunks);
    for (var chunk : chunks) {
      var bytes = new byte[ChunkReads.lengthOf(chunk)];
      data.get(bytes);
      if (chunk.number() == 0) {
        close();
        skipped = present.contains(chunk.blob()) ? chunk.blob() : "";
        if (skipped.isEmpty()) {
          open = Optional.of(blobs.restore(scope, chunk.blob(), chunk.storedBytes()));
        }
      }
      if (!skipped.equals(chunk.blob())) {
        var writer = open.filter(blob -> blob.blobId().equals(chunk.blob()));
        finished.addAll(append(writer.orElseThrow(), chunk, bytes));
      }
      if (finished.size() == FINISHING_MAX) {
        finished.removeFirst().join();
      }
    }
    finished.forEach(CompletableFuture::join);
  }

  /** Under a layout a piece here says little of the others, so all must be here. */
  private Set<String> present(Scope scope, List<Chunk> chunks) {
    var begun = chunks.stream().filter(chunk -> chunk.number() == 0).map(Chunk::blob).toList();
    var held =
        disk.pieces(begun).toCompletableFuture().join().stream()
            .map(piece -> new Slot(PieceId.parse(piece.blobId()), view.self().nodeId()))
            .collect(Collectors.toSet());
    var layout = view.map().layout(scope);
    return begun.stream()
        .filter(
            blob ->
                layout.isPresent()
                    ? held.containsAll(layout.get().slotsOf(blob))
                    : held.contains(new Slot(new PieceId.Copy(blob, 0), view.self().nodeId())))
        .collect(Collectors.toSet());
  }

  private List<CompletableFuture<Void>> append(BlobWriter writer, Chunk chunk, byte[] bytes) {
    var appended = writer.append(bytes, bytes.length).toCompletableFuture();
    if (chunk.number() + 1 < ChunkLayout.chunksFor(chunk.storedBytes())) {
      appended.join();
      return List.of();
    }
    open = Optional.empty();
    return List.of(appended.thenCompose(done -> writer.finish()).toCompletableFuture());
  }

  /** Gives up a blob that was not sent whole. */
  @Override
  public void close() {
    open.ifPresent(BlobWriter::abandon);
    open = Optional.empty();
  }
}
