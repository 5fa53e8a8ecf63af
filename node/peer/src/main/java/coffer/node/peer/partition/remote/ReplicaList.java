package coffer.node.peer.partition.remote;

import coffer.node.peer.partition.Cut;
import coffer.node.peer.partition.Horizon;
import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.partition.SplitDigest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * One replica's list of the blobs of its group, as the {@link ListHandler} serves it. The reads
 * block, and fail while the list is being built or the rows are being replaced.
 */
public interface ReplicaList {
  /**
   * A step of a walk over the rows that name blobs.
   *
   * @param next where the walk goes on; empty at its end
   */
  record Scanned(List<String> blobIds, Optional<byte[]> next) {}

  /**
   * Completes when the rows have every write that was acknowledged before, and fails if the list
   * cannot be read then. Never blocks.
   */
  CompletionStage<?> barrier();

  /**
   * Whether any replica is known to have another history, or to have lost entries. Never blocks.
   */
  boolean isDoubted();

  /** The digests of each partition. */
  List<SplitDigest> splitDigests();

  /** Empty if the partition has too many new blobs, or its digests are not known yet. */
  Optional<Cut<SplitDigest>> cut(int partition, Horizon horizon);

  /** The next blobs of a partition by id; fewer than {@code limit} only at its end. */
  List<ListedBlob> page(int partition, Optional<String> after, int limit);

  Optional<ListedBlob> find(String blobId);

  /**
   * Reads a few hundred of the rows themselves, and fails if one cannot be read.
   *
   * @param from no bytes to begin
   */
  Scanned scan(byte[] from);
}
