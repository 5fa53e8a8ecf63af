package coffer.node.peer.partition.remote;

import coffer.node.peer.PeerCalls;
import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.Cut;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.partition.Horizon;
import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.partition.Share;
import coffer.node.peer.partition.SplitDigest;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.GroupDirectory.Group;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.route.Nothing;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * The blobs of a group of which this node has no replica, as the nodes that have one tell them. The
 * package's description has its invariants.
 */
public final class RemoteBlobList implements BlobList {

  private final Group group;
  private final ReplicaCalls replicas;
  private final InstantSource steady;

  /**
   * Makes no call yet.
   *
   * @param steady a clock that never jumps, and is close to the dates of blobs
   */
  public RemoteBlobList(
      Group group, Purpose purpose, ClusterView view, PeerCalls calls, InstantSource steady) {
    this.group = group;
    this.steady = steady;
    replicas = new ReplicaCalls(group, purpose, view, calls, steady);
  }

  /** False while the replicas are out of reach, and for a moment after they failed to answer. */
  @Override
  public boolean complete() {
    return replicas.mayAnswer();
  }

  @Override
  public void catchUp() {
    replicas.barrier();
  }

  @Override
  public List<Digest> digests() {
    return splitDigests().stream().map(SplitDigest::all).toList();
  }

  @Override
  public List<Digest> digests(Share share) {
    var layout = layout(share);
    var split = splitDigests();
    return IntStream.range(0, Partitions.COUNT)
        .mapToObj(partition -> split.get(partition).ofShare(share, layout, partition))
        .toList();
  }

  private List<SplitDigest> splitDigests() {
    return replicas.ask(ListRoutes.DIGESTS, Nothing.NOTHING);
  }

  /** Without a layout, a replica would have to read its whole list for the share of each node. */
  private Layout layout(Share share) {
    return share
        .map()
        .layout(group.scope())
        .orElseThrow(
            () ->
                new IllegalStateException("the blobs of " + group.name() + " have no layout yet"));
  }

  @Override
  public Optional<Horizon> horizon() {
    return Optional.of(Horizon.before(steady.instant()));
  }

  @Override
  public Optional<Cut<Digest>> cut(Share share, int partition, Horizon horizon) {
    var layout = layout(share);
    return replicas
        .ask(ListRoutes.CUT, new ListRoutes.CutAt(partition, horizon))
        .map(cut -> new Cut<>(cut.older().ofShare(share, layout, partition), blobs(cut.newest())));
  }

  /** Fails for a limit of more than 2,048. */
  @Override
  public List<ListedBlob> page(int partition, Optional<String> after, int limit) {
    return blobs(replicas.ask(ListRoutes.PAGE, new ListRoutes.Page(partition, after, limit)));
  }

  @Override
  public Optional<ListedBlob> find(String blobId) {
    return findAll(List.of(blobId)).stream().findFirst();
  }

  @Override
  public List<ListedBlob> findAll(List<String> blobIds) {
    var found = new ArrayList<ListedBlob>();
    for (var some : batches(blobIds, ListCodec.ENTRIES_MAX)) {
      found.addAll(blobs(replicas.ask(ListRoutes.FIND, some)));
    }
    return found;
  }

  @Override
  public Set<String> namedByRows(Set<String> blobIds) {
    var named = new HashSet<String>();
    for (var sought : batches(blobIds, ListCodec.SOUGHT_MAX)) {
      for (var next = Optional.of(new byte[0]); next.isPresent(); ) {
        var step = replicas.ask(ListRoutes.SCAN, new ListRoutes.Scan(next.get(), sought));
        named.addAll(step.blobIds());
        next = step.next();
      }
    }
    // A restore or a rename may have put a row behind the scan.
    findAll(List.copyOf(blobIds)).forEach(listed -> named.add(listed.blobId()));
    return named;
  }

  private static List<List<String>> batches(Collection<String> blobIds, int size) {
    return blobIds.stream().gather(Gatherers.windowFixed(size)).toList();
  }

  private List<ListedBlob> blobs(List<ListCodec.Entry> entries) {
    return ListCodec.Entry.in(group.scope(), entries);
  }
}
