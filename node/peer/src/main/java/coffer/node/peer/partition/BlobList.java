package coffer.node.peer.partition;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The index as repair sees it: the blobs that exist, garbage included, by partition. It covers
 * every group that may place a blob on this node, and does not say where their rows are.
 *
 * <p>Silence is never an answer: a method throws unless all these groups have answered, and while
 * the list is not {@link #complete}. All methods but that one block.
 */
public interface BlobList {
  /** False while the list is being built from rows that had none. */
  boolean complete();

  /** Makes later answers include every write that was acknowledged before this call. */
  void catchUp();

  /** The digest of all blobs, for each partition. */
  List<Digest> digests();

  /**
   * The digest of the pieces in this node's share, for each partition. Reads no blob's entry,
   * unless a scope has got its first layout, or has none and the share has changed.
   */
  List<Digest> digests(Share share);

  /**
   * The next blobs of a partition in the order of their ids.
   *
   * @return fewer than {@code limit} only at the end of the partition
   */
  List<ListedBlob> page(int partition, Optional<String> after, int limit);

  Optional<ListedBlob> find(String blobId);

  /** The entries of those of the blobs that have one. Saves calls if the rows are elsewhere. */
  default List<ListedBlob> findAll(List<String> blobIds) {
    return blobIds.stream().flatMap(blobId -> find(blobId).stream()).toList();
  }

  /** Present if pages come from other nodes, so that a {@link #cut} should be tried first. */
  default Optional<Horizon> horizon() {
    return Optional.empty();
  }

  /**
   * A partition's newest blobs, and the digest of the share's pieces of all others. Empty if that
   * would take more than a few reads.
   */
  default Optional<Cut<Digest>> cut(Share share, int partition, Horizon horizon) {
    return Optional.empty();
  }

  /**
   * The list of the groups as they are now, which gives no more answers once these change. Take it
   * for work whose conclusion rests on several answers.
   */
  default BlobList pinned() {
    return this;
  }

  /**
   * Those of the blobs that the rows themselves name, whatever the list says: the last look before
   * copies are deleted for good. Reads every extent, so ask for many blobs at once.
   */
  Set<String> namedByRows(Set<String> blobIds);
}
