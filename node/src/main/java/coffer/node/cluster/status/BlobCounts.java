package coffer.node.cluster.status;

import org.jspecify.annotations.Nullable;

/**
 * The numbers of blobs in trouble; each is null while it is not known.
 *
 * @param degraded can be read, from fewer copies than they should have
 * @param unavailable cannot be read until a node is back
 * @param lost have no sound copy, although all nodes answer
 */
public record BlobCounts(@Nullable Long degraded, @Nullable Long unavailable, @Nullable Long lost) {
  static final BlobCounts UNKNOWN = new BlobCounts(null, null, null);
}
