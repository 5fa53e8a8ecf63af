package coffer.node.peer.partition;

import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.GroupDirectory.Group;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The blobs of all groups that the directory lets place blobs on this node: from its own replicas
 * where it has them, and otherwise from other nodes. Each answer is that of the groups at the time
 * of the question; {@link #pinned} holds them fixed for several.
 */
public final class DirectoryBlobList implements BlobList {
  private final ClusterView view;
  private final BlobList own;
  private final Set<String> ownGroups;
  private final Function<Group, BlobList> remote;
  private volatile Optional<Assembled> last = Optional.empty();

  private record Assembled(GroupDirectory directory, CheckedBlobList list) {}

  /**
   * @param own of this node's replicas; its barrier must bring the view's directory up to date
   * @param ownGroups their names
   * @param remote makes the list of any other group; it must not block
   */
  public DirectoryBlobList(
      ClusterView view, BlobList own, Set<String> ownGroups, Function<Group, BlobList> remote) {
    this.view = view;
    this.own = own;
    this.ownGroups = Set.copyOf(ownGroups);
    this.remote = remote;
  }

  /** Never blocks. */
  @Override
  public CheckedBlobList pinned() {
    var directory = view.map().directory();
    var known = last;
    if (known.isPresent() && known.get().directory().equals(directory)) {
      return known.get().list();
    }
    var elsewhere =
        directory.placingOn(view.self()).stream()
            .filter(group -> !ownGroups.contains(group.name()))
            .toList();
    var list =
        known
            .map(Assembled::list)
            .filter(same -> same.covered().equals(elsewhere))
            .orElseGet(() -> assemble(elsewhere));
    last = Optional.of(new Assembled(directory, list));
    return list;
  }

  private CheckedBlobList assemble(List<Group> elsewhere) {
    var parts = Stream.concat(Stream.of(own), elsewhere.stream().map(remote)).toList();
    return new CheckedBlobList(
        elsewhere.isEmpty() ? own : new MergedBlobList(parts), elsewhere, () -> pinned().covered());
  }

  @Override
  public boolean complete() {
    return pinned().complete();
  }

  @Override
  public void catchUp() {
    pinned().catchUp();
  }

  @Override
  public List<Digest> digests() {
    return pinned().digests();
  }

  @Override
  public List<Digest> digests(Share share) {
    return pinned().digests(share);
  }

  @Override
  public List<ListedBlob> page(int partition, Optional<String> after, int limit) {
    return pinned().page(partition, after, limit);
  }

  @Override
  public Optional<ListedBlob> find(String blobId) {
    return pinned().find(blobId);
  }

  @Override
  public List<ListedBlob> findAll(List<String> blobIds) {
    return pinned().findAll(blobIds);
  }

  @Override
  public Optional<Horizon> horizon() {
    return pinned().horizon();
  }

  @Override
  public Optional<Cut<Digest>> cut(Share share, int partition, Horizon horizon) {
    return pinned().cut(share, partition, horizon);
  }

  @Override
  public Set<String> namedByRows(Set<String> blobIds) {
    return pinned().namedByRows(blobIds);
  }
}
