package coffer.node.storage.repair;

import coffer.node.peer.Members;
import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.Difference;
import coffer.node.peer.partition.Differences;
import coffer.node.peer.partition.Share;
import coffer.node.peer.placement.Partitions;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.repair.Comparison.Blob;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * The count of a node's blobs that belong on other nodes and are not there yet. It is asked again
 * and again while the node leaves, so it goes on from the first partition that had not moved. The
 * answer 0 always comes from one walk over all partitions.
 */
final class Departure {
  /** After so many unmoved blobs, those of the later partitions are taken to be unmoved, too. */
  static final int COUNTED_MAX = 4096;

  private final LocalBlobs local;
  private final Members members;
  private final BlobList list;
  private final Confirmation confirmation;
  private final Executor executor;

  /** The last count that was asked for; each begins when the one before has ended. */
  private CompletableFuture<Long> latest = CompletableFuture.completedFuture(0L);

  private boolean latestWaits;
  private int from;

  Departure(
      LocalBlobs local,
      Members members,
      BlobList list,
      Confirmation confirmation,
      Executor executor) {
    this.executor = executor;
    this.local = local;
    this.members = members;
    this.list = list;
    this.confirmation = confirmation;
  }

  /** A count that begins after this call; callers share one that still waits. */
  synchronized CompletionStage<Long> unmoved() {
    if (!latestWaits) {
      latestWaits = true;
      latest = latest.handleAsync((before, failed) -> begin(), executor);
    }
    return latest;
  }

  private long begin() {
    synchronized (this) {
      latestWaits = false;
    }
    return count();
  }

  private long count() {
    var catalogue = local.catalogue();
    if (!list.complete() || !catalogue.complete()) {
      return Math.max(1, catalogue.totals().blobs());
    }
    boolean whole = from == 0;
    var share = new Share(members.self(), members.all());
    long unmoved = count(Differences.of(list, catalogue, share), share);
    return unmoved > 0 || whole ? unmoved : count();
  }

  private long count(Differences found, Share share) {
    var page = new ArrayList<Blob>();
    long unmoved = 0;
    int partition = from;
    from = 0;
    for (int first = partition; partition < Partitions.COUNT && unmoved < COUNTED_MAX; ) {
      if (found.held(partition) > 0) {
        found.in(partition).stream()
            .filter(difference -> difference.kind() == Difference.Kind.SURPLUS)
            .forEach(difference -> page.add(Blob.of(difference)));
      }
      partition++;
      if (page.size() >= Holders.PAGE || partition == Partitions.COUNT) {
        int lacking = page.size() - confirmation.confirmed(page, share.members()).size();
        from = unmoved == 0 && lacking > 0 ? first : from;
        unmoved += lacking;
        first = partition;
        page.clear();
      }
    }
    for (; partition < Partitions.COUNT; partition++) {
      unmoved += found.held(partition);
    }
    return unmoved;
  }
}
