package coffer.node.index;

import coffer.node.index.database.GroupBlobs;
import coffer.node.index.row.ListEntry;
import coffer.node.index.row.StoredShare;
import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.Cut;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.partition.Horizon;
import coffer.node.peer.partition.IncompleteListException;
import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.partition.Share;
import coffer.node.peer.partition.SplitDigest;
import coffer.node.peer.partition.remote.ReplicaList;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Partitions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The blobs of one group, from this node's replica: for itself, and for nodes that have none. */
public final class GroupBlobList implements BlobList, ReplicaList {
  private final GroupRows rows;
  private final GroupBlobs blobs;
  private final Supplier<CompletionStage<Void>> barrier;

  /**
   * @param barrier completes when the rows here are as new as the leader's
   */
  public GroupBlobList(GroupRows rows, Supplier<CompletionStage<Void>> barrier) {
    this.rows = rows;
    this.barrier = barrier;
    blobs = rows.listed();
  }

  @Override
  public boolean complete() {
    return blobs.complete();
  }

  @Override
  public void catchUp() {
    try {
      barrier.get().toCompletableFuture().get();
    } catch (ExecutionException failed) {
      throw new IllegalStateException("the index cannot catch up with its leaders", failed);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while the index catches up", stopping);
    }
  }

  @Override
  public CompletionStage<?> barrier() {
    return barrier.get().thenRun(this::requireComplete);
  }

  private void requireComplete() {
    if (!complete()) {
      throw new IncompleteListException();
    }
  }

  @Override
  public boolean isDoubted() {
    return rows.isDoubted();
  }

  @Override
  public List<Digest> digests() {
    return blobs.digests();
  }

  @Override
  public List<Digest> digests(Share share) {
    var layout = layout(share);
    if (layout.isEmpty()) {
      return blobs.digests(StoredShare.of(share, rows.scope()));
    }
    var split = splitDigests();
    return IntStream.range(0, Partitions.COUNT)
        .mapToObj(partition -> split.get(partition).ofShare(share, layout.get(), partition))
        .toList();
  }

  private Optional<Layout> layout(Share share) {
    return share.map().layout(rows.scope()).filter(_ -> rows.scope().contains(share.node()));
  }

  @Override
  public List<SplitDigest> splitDigests() {
    return blobs.split(StoredShare.CODABLE).stream()
        .map(sums -> new SplitDigest(sums.all(), sums.shared()))
        .toList();
  }

  @Override
  public Optional<Cut<Digest>> cut(Share share, int partition, Horizon horizon) {
    return layout(share)
        .flatMap(
            layout ->
                cut(partition, horizon)
                    .map(cut -> cut.map(older -> older.ofShare(share, layout, partition))));
  }

  @Override
  public Optional<Cut<SplitDigest>> cut(int partition, Horizon horizon) {
    return blobs.cut(partition, horizon, blob -> listed(blob.blobId(), blob.entry()));
  }

  @Override
  public List<ListedBlob> page(int partition, Optional<String> after, int limit) {
    return blobs.page(partition, after, limit).stream()
        .map(blob -> listed(blob.blobId(), blob.entry()))
        .toList();
  }

  @Override
  public Optional<ListedBlob> find(String blobId) {
    return blobs.find(blobId).map(entry -> listed(blobId, entry));
  }

  private ListedBlob listed(String blobId, ListEntry entry) {
    return new ListedBlob(rows.scope(), blobId, entry.storedBytes(), !entry.live());
  }

  @Override
  public Set<String> namedByRows(Set<String> blobIds) {
    return blobs.namedByRows(blobIds);
  }

  @Override
  public Scanned scan(byte[] from) {
    return blobs.scan(from);
  }
}
