package coffer.kms.ring;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The durable, replicated table of KMS keys, aliases and IAM identities, with a version for each
 * row. The node stores it in the region's Raft group, and all secrets in it are encrypted. Reads
 * are local and never block on the network.
 */
public interface KeyRing {

  /**
   * @param id the row's name, for example {@code key/000000000000/1234abcd-...}
   * @param version starts at 1 and is incremented by each write of the row
   */
  record Row(String id, long version, byte[] value) {}

  /**
   * A conditional write.
   *
   * @param expectedVersion the version that the row must have; 0 if it must not exist
   * @param value the new value; null deletes the row
   */
  record Write(String id, long expectedVersion, byte @Nullable [] value) {}

  /** The rows as of the last change that this node has applied. */
  RingContents contents();

  default Optional<Row> read(String id) {
    return contents().read(id);
  }

  /** Returns all rows whose ID starts with {@code prefix}, in byte order of their IDs. */
  default List<Row> scan(String prefix) {
    return contents().rows(prefix).all();
  }

  /** The memory that the rows of all accounts may take, see {@link RingQuota}. */
  default long bytesMax() {
    return RingQuota.bytesOfHeap();
  }

  /** A number that grows with each change of rows that this node has applied. */
  long revision();

  /**
   * The position in the region's log up to which this node has applied all changes; reads after
   * this call show them. The positions of different nodes can be compared.
   */
  default long position() {
    return revision();
  }

  /**
   * Whether this node has caught up with the changes made before it started. Until then a missing
   * row may exist on other nodes.
   */
  default boolean complete() {
    return true;
  }

  /**
   * Applies all writes atomically; the stage completes when they are durable on a quorum.
   *
   * @return false if a row did not have the expected version; nothing was changed
   */
  CompletionStage<Boolean> write(List<Write> writes);
}
