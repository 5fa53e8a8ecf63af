package coffer.node.storage.quarantine;

import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.partition.IncompleteListException;
import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.partition.MemoryBlobList;
import coffer.node.peer.partition.Share;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A list in memory that counts what is read of it, and can be incomplete or wrong. */
public final class CountingBlobList implements BlobList {
  /** Blobs that rows name, and that the list lacks. */
  public final Set<String> overlooked = new HashSet<>();

  public boolean complete = true;
  public long entriesRead;
  public int scans;
  public int largestScan;
  public Runnable beforeScan = () -> {};
  public Runnable afterScan = () -> {};

  private final Supplier<Collection<ListedBlob>> rows;
  private List<ListedBlob> listed = List.of();
  private final MemoryBlobList list = new MemoryBlobList(() -> listed);

  public CountingBlobList(Supplier<Collection<ListedBlob>> rows) {
    this.rows = rows;
  }

  @Override
  public boolean complete() {
    return complete;
  }

  @Override
  public void catchUp() {
    listed = rows.get().stream().filter(blob -> !overlooked.contains(blob.blobId())).toList();
    whole().catchUp();
  }

  @Override
  public List<Digest> digests() {
    return whole().digests();
  }

  @Override
  public List<Digest> digests(Share share) {
    return whole().digests(share);
  }

  @Override
  public List<ListedBlob> page(int partition, Optional<String> after, int limit) {
    var page = whole().page(partition, after, limit);
    entriesRead += page.size();
    return page;
  }

  @Override
  public Optional<ListedBlob> find(String blobId) {
    entriesRead++;
    return whole().find(blobId);
  }

  @Override
  public Set<String> namedByRows(Set<String> blobIds) {
    scans++;
    largestScan = Math.max(largestScan, blobIds.size());
    beforeScan.run();
    var named =
        rows.get().stream()
            .map(ListedBlob::blobId)
            .filter(blobIds::contains)
            .collect(Collectors.toSet());
    afterScan.run();
    return named;
  }

  private BlobList whole() {
    if (!complete) {
      throw new IncompleteListException();
    }
    return list;
  }
}
