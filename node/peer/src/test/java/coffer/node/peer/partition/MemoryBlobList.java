package coffer.node.peer.partition;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A list of blobs that are in memory already. */
public final class MemoryBlobList implements BlobList {
  private final Supplier<Collection<ListedBlob>> current;
  private volatile SortedBlobs<ListedBlob> blobs = new SortedBlobs<>(List.of(), ListedBlob::blobId);

  /**
   * @param current asked at each {@link #catchUp}; the list is empty before the first
   */
  public MemoryBlobList(Supplier<Collection<ListedBlob>> current) {
    this.current = current;
  }

  @Override
  public boolean complete() {
    return true;
  }

  @Override
  public void catchUp() {
    blobs = new SortedBlobs<>(current.get(), ListedBlob::blobId);
  }

  @Override
  public List<Digest> digests() {
    return blobs.digests(blob -> Digest.of(blob.blobId()));
  }

  @Override
  public List<Digest> digests(Share share) {
    return blobs.digests(
        blob ->
            share.pieces(blob.scope(), blob.blobId()).stream()
                .map(piece -> Digest.of(piece.text()))
                .reduce(Digest.EMPTY, Digest::plus));
  }

  @Override
  public List<ListedBlob> page(int partition, Optional<String> after, int limit) {
    return blobs.page(partition, after, limit);
  }

  @Override
  public Optional<ListedBlob> find(String blobId) {
    return blobs.find(blobId);
  }

  @Override
  public Set<String> namedByRows(Set<String> blobIds) {
    return current.get().stream()
        .map(ListedBlob::blobId)
        .filter(blobIds::contains)
        .collect(Collectors.toSet());
  }
}
