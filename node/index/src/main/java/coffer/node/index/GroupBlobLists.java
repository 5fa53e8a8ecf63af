package coffer.node.index;

import coffer.node.peer.Responder;
import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.DirectoryBlobList;
import coffer.node.peer.partition.MergedBlobList;
import coffer.node.peer.partition.remote.ListHandler;
import coffer.node.peer.partition.remote.Purpose;
import coffer.node.peer.partition.remote.RemoteBlobList;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.GroupDirectory.Group;
import coffer.node.runtime.clock.SteadyClock;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The lists of blobs that a node reads and serves. */
public final class GroupBlobLists {
  private GroupBlobLists() {}

  /**
   * The blobs of the groups that the node has a replica of. A blob that this list lacks may still
   * be needed, so it is not for the repair or the sweep.
   */
  public static BlobList own(IndexNode index) {
    return of(GroupRows.of(index), index::caughtUp);
  }

  /**
   * The blobs of some replicas, as one list.
   *
   * @param barrier completes when all their rows are as new as the leaders'
   */
  public static BlobList of(List<GroupRows> groups, Supplier<CompletionStage<Void>> barrier) {
    var parts = new ArrayList<BlobList>();
    for (var rows : groups) {
      // The barrier of the first stands for all, so that the leaders are asked side by side.
      parts.add(
          new GroupBlobList(
              rows, parts.isEmpty() ? barrier : () -> CompletableFuture.completedStage(null)));
    }
    return new MergedBlobList(parts);
  }

  /** The blobs of all groups that may place blobs on the node, wherever their rows are. */
  public static BlobList of(IndexNode index) {
    return of(index, Purpose.REPAIR);
  }

  /** The same list for a caller that deletes the blobs which it lacks. */
  public static BlobList forSweep(IndexNode index) {
    return of(index, Purpose.SWEEP);
  }

  private static BlobList of(IndexNode index, Purpose purpose) {
    var ofScopes =
        GroupRows.of(index).stream()
            .filter(rows -> !rows.group().equals(GroupDirectory.OBJECTS))
            .toList();
    Supplier<CompletionStage<Void>> barrier =
        purpose == Purpose.SWEEP && index.members().isPresent()
            ? () ->
                index
                    .caughtUpWithoutObjects()
                    .thenRunAsync(() -> requireKnownGroups(index), Thread::startVirtualThread)
            : index::caughtUpWithoutObjects;
    return new DirectoryBlobList(
        index.view(),
        of(ofScopes, barrier),
        ofScopes.stream().map(GroupRows::group).collect(Collectors.toSet()),
        group -> ofChosen(index, group, purpose));
  }

  /** From the replica here only while that is kept up. The list is made anew when that changes. */
  private static BlobList ofChosen(IndexNode index, Group group, Purpose purpose) {
    return GroupRows.of(index).stream()
        .filter(rows -> rows.group().equals(group.name()) && group.isHeldBy(index.view().self()))
        .findFirst()
        .<BlobList>map(rows -> new GroupBlobList(rows, () -> index.caughtUp(group.name())))
        .orElseGet(() -> remote(index, group, purpose));
  }

  /**
   * Fails if blobs may belong to a group that the map lacks. The map follows the rows a moment
   * after a barrier has seen them, and a recovery may have taken the rows back in time. Blocks.
   */
  private static void requireKnownGroups(IndexNode index) {
    var name = GroupDirectory.OBJECTS;
    var stored = index.groupChanges().stored();
    boolean mayHaveBlobs =
        stored.isReady(name)
            || GroupRows.of(index).stream()
                .anyMatch(rows -> rows.group().equals(name) && rows.hasBuckets());
    if (mayHaveBlobs && index.view().map().directory().find(name).isEmpty()) {
      throw new IllegalStateException("the group " + name + " has buckets, but is not listed");
    }
  }

  /** The blobs of a group, as its holders tell them. */
  public static BlobList remote(IndexNode index, Group group, Purpose purpose) {
    return new RemoteBlobList(
        group, purpose, index.view(), index.peers(), SteadyClock.from(Clock.systemUTC()));
  }

  /** The answers to nodes without a replica. */
  public static List<Responder> responders(IndexNode index) {
    var groups = GroupRows.of(index);
    return new ListHandler(
            name ->
                groups.stream()
                    .filter(rows -> rows.group().equals(name))
                    // Without a layout, the replica keeps up the digests of its own share instead.
                    .filter(rows -> index.view().map().layout(rows.scope()).isPresent())
                    .findFirst()
                    .map(rows -> new GroupBlobList(rows, () -> index.caughtUp(name))))
        .responders();
  }
}
