package coffer.node.peer.partition;

import coffer.node.peer.placement.GroupDirectory.Group;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A list that answers only while it covers exactly the groups that may place blobs on this node.
 * The sweep would take the blobs of any other group for orphans. The check follows each answer, so
 * it also notices a group that was added or moved during a barrier or a long scan.
 *
 * @param covered the groups that {@code list} has besides those with a replica on this node
 * @param required the groups without a replica here that may place blobs here now; it must not
 *     block
 */
public record CheckedBlobList(BlobList list, List<Group> covered, Supplier<List<Group>> required)
    implements BlobList {

  @Override
  public boolean complete() {
    return list.complete() && covered.equals(required.get());
  }

  @Override
  public void catchUp() {
    list.catchUp();
    requireSameGroups();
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
  public List<ListedBlob> findAll(List<String> blobIds) {
    return checked(list.findAll(blobIds));
  }

  @Override
  public Optional<Horizon> horizon() {
    return list.horizon();
  }

  @Override
  public Optional<Cut<Digest>> cut(Share share, int partition, Horizon horizon) {
    return checked(list.cut(share, partition, horizon));
  }

  @Override
  public Set<String> namedByRows(Set<String> blobIds) {
    return checked(list.namedByRows(blobIds));
  }

  private <T> T checked(T answer) {
    requireSameGroups();
    return answer;
  }

  private void requireSameGroups() {
    if (!covered.equals(required.get())) {
      throw new IllegalStateException("the groups that may have blobs on this node have changed");
    }
  }
}
