package coffer.node.peer.partition;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** A catalogue of blobs that are in memory already, for a store that keeps none of its own. */
public final class MemoryCatalogue implements Catalogue {
  private final SortedBlobs<HeldBlob> blobs;

  public MemoryCatalogue(Collection<HeldBlob> blobs) {
    this.blobs = new SortedBlobs<>(blobs, HeldBlob::blobId);
  }

  @Override
  public boolean complete() {
    return true;
  }

  @Override
  public Totals totals() {
    return new Totals(blobs.all().count(), blobs.all().mapToLong(HeldBlob::storedBytes).sum());
  }

  @Override
  public List<Digest> digests() {
    return blobs.digests(HeldBlob::digest);
  }

  @Override
  public List<HeldBlob> page(int partition, Optional<String> after, int limit) {
    return blobs.page(partition, after, limit);
  }

  @Override
  public List<HeldBlob> inDiskOrder(Optional<String> after, int limit) {
    return blobs.after(after).limit(limit).toList();
  }

  @Override
  public Optional<HeldBlob> find(String blobId) {
    return blobs.find(blobId);
  }
}
