package coffer.node.peer.partition;

import coffer.node.peer.placement.GroupDirectory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A list of the blobs of some groups, which answers only while no other group may place blobs on
 * this node. The sweep would take the blobs of such a group for orphans. The check follows each
 * answer, so it also notices a group that was added during a barrier or a long scan.
 *
 * @param covered the names of the groups whose blobs {@code list} has
 * @param required the groups that may place blobs on this node now; it must not block
 */
public record CheckedBlobList(
    BlobList list, Set<String> covered, Supplier<List<GroupDirectory.Group>> required)
    implements BlobList {

  @Override
  public boolean complete() {
    return list.complete() && uncovered().isEmpty();
  }

  @Override
  public void catchUp() {
    list.catchUp();
    requireAllGroups();
  }

  @Override
  public List<Digest> digests() {
    return checked(list.digests());
  }

  @Override
  public List<Digest> digests(Share share) {
    return checked(list.digests(share));
  }

  @Override
  public List<ListedBlob> page(int partition, Optional<String> after, int limit) {
    return checked(list.page(partition, after, limit));
  }

  @Override
  public Optional<ListedBlob> find(String blobId) {
    return checked(list.find(blobId));
  }

  @Override
  public Set<String> namedByRows(Set<String> blobIds) {
    return checked(list.namedByRows(blobIds));
  }

  private <T> T checked(T answer) {
    requireAllGroups();
    return answer;
  }

  private void requireAllGroups() {
    var group = uncovered();
    if (group.isPresent()) {
      throw new IllegalStateException(
          "this node may have blobs of the group " + group.get() + ", but no replica of its rows");
    }
  }

  private Optional<String> uncovered() {
    return required.get().stream()
        .map(GroupDirectory.Group::name)
        .filter(name -> !covered.contains(name))
        .findFirst();
  }
}
