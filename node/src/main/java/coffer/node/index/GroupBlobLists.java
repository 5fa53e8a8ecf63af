package coffer.node.index;

import coffer.node.index.database.GroupBlobs;
import coffer.node.index.row.ListEntry;
import coffer.node.index.row.StoredShare;
import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.CheckedBlobList;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.partition.Share;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.Scope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The blobs of the groups that this node has a replica of, as one list. */
public final class GroupBlobLists implements BlobList {
  private final Supplier<CompletionStage<Void>> barrier;
  private final List<Group> groups;

  private record Group(Scope scope, GroupBlobs blobs) {
    ListedBlob listed(String blobId, ListEntry entry) {
      return new ListedBlob(scope, blobId, entry.storedBytes(), !entry.live());
    }

    List<Digest> digests(Share share) {
      var layout = share.map().layout(scope).filter(any -> scope.contains(share.node()));
      if (layout.isEmpty()) {
        return blobs.digests(StoredShare.of(share, scope));
      }
      var split = blobs.split(StoredShare.CODABLE);
      return IntStream.range(0, Partitions.COUNT)
          .mapToObj(
              at -> share.digest(layout.get(), at, split.get(at).all(), split.get(at).shared()))
          .toList();
    }
  }

  /**
   * @param barrier completes when the rows here are as new as the leaders'
   */
  public GroupBlobLists(List<GroupRows> rows, Supplier<CompletionStage<Void>> barrier) {
    this.barrier = barrier;
    groups = rows.stream().map(one -> new Group(one.scope(), one.listed())).toList();
  }

  /** The list of all groups that may place blobs on the node, without a state of its own. */
  public static BlobList of(IndexNode index) {
    var rows = GroupRows.of(index);
    var self = index.view().self();
    return new CheckedBlobList(
        new GroupBlobLists(rows, index::caughtUp),
        rows.stream().map(GroupRows::group).collect(Collectors.toUnmodifiableSet()),
        () -> index.directory().placingOn(self));
  }

  @Override
  public boolean complete() {
    return groups.stream().allMatch(group -> group.blobs.complete());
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
  public List<Digest> digests() {
    return sum(group -> group.blobs.digests());
  }

  @Override
  public List<Digest> digests(Share share) {
    return sum(group -> group.digests(share));
  }

  private List<Digest> sum(Function<Group, List<Digest>> digests) {
    var sum = new ArrayList<>(Collections.nCopies(Partitions.COUNT, Digest.EMPTY));
    for (var group : groups) {
      var more = digests.apply(group);
      for (int partition = 0; partition < Partitions.COUNT; partition++) {
        sum.set(partition, sum.get(partition).plus(more.get(partition)));
      }
    }
    return sum;
  }

  @Override
  public List<ListedBlob> page(int partition, Optional<String> after, int limit) {
    return groups.stream()
        .flatMap(
            group ->
                group.blobs.page(partition, after, limit).stream()
                    .map(blob -> group.listed(blob.blobId(), blob.entry())))
        .sorted(Comparator.comparing(ListedBlob::blobId))
        .limit(limit)
        .toList();
  }

  @Override
  public Optional<ListedBlob> find(String blobId) {
    return groups.stream()
        .flatMap(group -> group.blobs.find(blobId).map(of -> group.listed(blobId, of)).stream())
        .findFirst();
  }

  @Override
  public Set<String> namedByRows(Set<String> blobIds) {
    var named = new HashSet<String>();
    groups.forEach(group -> named.addAll(group.blobs.namedByRows(blobIds)));
    return named;
  }
}
