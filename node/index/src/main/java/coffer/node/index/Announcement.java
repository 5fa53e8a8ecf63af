package coffer.node.index;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexClient;
import coffer.node.index.call.IndexReply;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.level.FeatureLevel;
import coffer.node.peer.placement.GroupDirectory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The calls of a node without an index, through the seed nodes; above all its announcement. */
public final class Announcement {
  /** No bucket has this name, so the region answers with the group that takes new ones. */
  private static final String NO_BUCKET = "-";

  private Announcement() {}

  /**
   * Announces {@code self} to the leader of the region's group, found through the seeds.
   *
   * @param seeds nodes of the cluster; only their addresses are used
   * @return the id of the node that founds the zone's group, possibly {@code self}; fails with
   *     {@link coffer.store.StoreException}
   */
  public static CompletionStage<String> send(
      PeerCalls calls, Member self, List<Member> seeds, Duration deadline) {
    return client(calls, seeds)
        .call(BucketGroups.REGION, of(self), deadline)
        .thenApply(reply -> ((IndexReply.Announced) reply).founder());
  }

  /** The call by which a node of this release announces itself. */
  static IndexCall.Announce of(Member self) {
    return new IndexCall.Announce(self, Optional.of(FeatureLevel.OWN.number()));
  }

  /**
   * Completes once the region's group and that of the zone have each confirmed a leader by a
   * quorum. For a node whose own replicas do not run; fails with {@link
   * coffer.store.StoreException}.
   */
  public static CompletionStage<Void> awaitQuorums(
      PeerCalls calls, String zone, List<Member> seeds, Duration deadline) {
    var client = client(calls, seeds);
    var barrier = new IndexCall.Barrier(Optional.empty());
    return client
        .call(BucketGroups.REGION, barrier, deadline)
        .thenAcceptBoth(
            client.call(BucketGroups.ofZone(zone), barrier, deadline), (one, other) -> {});
  }

  /** As {@link #awaitQuorums}, for the region's group alone. */
  public static CompletionStage<?> awaitRegionQuorum(
      PeerCalls calls, List<Member> seeds, Duration deadline) {
    return client(calls, seeds)
        .call(BucketGroups.REGION, new IndexCall.Barrier(Optional.empty()), deadline);
  }

  /**
   * As {@link #awaitQuorums}, for the index nodes. It completes without them as long as they take
   * no buckets. The region is asked for that, since the caller's own rows are of no use.
   *
   * @return whether they take buckets
   */
  public static CompletionStage<Boolean> awaitIndexNodes(
      PeerCalls calls, List<Member> seeds, Duration deadline) {
    var client = client(calls, seeds);
    return client
        .call(BucketGroups.REGION, new IndexCall.FindBucket(NO_BUCKET), deadline)
        .thenCompose(
            reply ->
                reply instanceof IndexReply.Elsewhere(var group)
                    ? client
                        .call(group, new IndexCall.Barrier(Optional.empty()), deadline)
                        .thenApply(_ -> true)
                    : CompletableFuture.completedStage(false));
  }

  private static IndexClient client(PeerCalls calls, List<Member> seeds) {
    var known = List.copyOf(seeds);
    var directory = GroupDirectory.of(known);
    return new IndexClient(
        new IndexClient.Parts(
            Map.of(),
            calls,
            peer -> Optional.empty(),
            // The list of members does not tell which of them are index nodes.
            group -> group.equals(GroupDirectory.OBJECTS) ? known : directory.holders(group, known),
            IndexClient.Pauses.REAL,
            System::nanoTime));
  }
}
