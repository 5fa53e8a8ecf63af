package coffer.node.cluster.census;

import coffer.node.index.GroupBlobLists;
import coffer.node.index.GroupRows;
import coffer.node.index.IndexNode;
import coffer.node.peer.Members;
import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.Catalogue;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.partition.Share;
import coffer.node.peer.placement.Partitions;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** This node's answers to a {@link ShareQuestion}, from digests. They need no closing. */
public final class OwnShare {
  /** Beyond so many damaged copies, an answer leaves out their partitions. */
  static final int NAMED_MAX = 4096;

  private static final int WAITING_MAX = 4;

  private final List<GroupRows> groups;
  private final BlobList list;
  private final Members members;
  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(
          0,
          1,
          5,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(WAITING_MAX),
          Thread.ofPlatform().daemon().name("coffer-census-answer").factory());

  public OwnShare(IndexNode index, Members members) {
    this(GroupRows.of(index), GroupBlobLists.of(index), members);
  }

  /**
   * @param list of all the groups, as the catalogue is
   */
  OwnShare(List<GroupRows> groups, BlobList list, Members members) {
    this.groups = groups;
    this.list = list;
    this.members = members;
  }

  /**
   * Never blocks.
   *
   * @param damaged the ids of the damaged copies
   */
  CompletionStage<Agreement> answer(
      ShareQuestion question, Supplier<Catalogue> catalogue, Set<String> damaged) {
    try {
      return CompletableFuture.supplyAsync(
          () -> compare(question, catalogue.get(), damaged), thread);
    } catch (RejectedExecutionException busy) {
      return CompletableFuture.completedStage(Agreement.NONE);
    }
  }

  private Agreement compare(ShareQuestion question, Catalogue catalogue, Set<String> damaged) {
    var scope = question.scope();
    var share = new Share(members.self(), members.all());
    var group = groups.stream().filter(rows -> rows.group().equals(scope.id())).findFirst();
    var known = Census.Basis.of(scope.among(share.members()), id -> true).members();
    if (group.isEmpty()
        || !known.equals(question.members())
        || !list.complete()
        || !catalogue.complete()) {
      return Agreement.NONE;
    }
    if (question.audit()) {
      catalogue.audit();
    }
    var before = group.get().digests();
    var wanted = list.digests(share);
    var after = group.get().digests();
    var held = catalogue.digests();
    var agreed = new BitSet();
    var exceptions = new HashSet<String>();
    for (int partition = 0; partition < Partitions.COUNT; partition++) {
      var meant = question.digests().get(partition);
      if (meant.equals(before.get(partition)) && meant.equals(after.get(partition))) {
        var difference = wanted.get(partition).minus(held.get(partition));
        var single = single(partition, difference, catalogue);
        single.ifPresent(exceptions::add);
        agreed.set(partition, difference.equals(Digest.EMPTY) || single.isPresent());
      }
    }
    for (var blobId : damaged) {
      if (exceptions.size() < NAMED_MAX) {
        exceptions.add(blobId);
      } else {
        agreed.clear(Partitions.of(blobId));
      }
    }
    return new Agreement(agreed, exceptions);
  }

  /** The blob that explains the whole difference between a share and the catalogue. */
  private Optional<String> single(int partition, Digest difference, Catalogue catalogue) {
    return difference
        .single()
        .filter(blobId -> Partitions.of(blobId) == partition)
        .filter(
            blobId ->
                difference.count() > 0
                    ? list.find(blobId).isPresent()
                    : catalogue.find(blobId).filter(HeldBlob::whole).isPresent());
  }
}
