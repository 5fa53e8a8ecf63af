package coffer.node.cluster.status;

import org.jspecify.annotations.Nullable;

/**
 * The numbers of blobs that are not as they should be; each is null while it is not known.
 *
 * @param degraded can be read, from fewer pieces than they should have
 * @param unavailable cannot be read until a node or a drive is back
 * @param lost have too few sound pieces, although all nodes and drives answer
 * @param atRisk those of the degraded ones that have no piece to spare
 * @param moving are safe, and wait for a move or a conversion
 */
public record BlobCounts(
    @Nullable Long degraded,
    @Nullable Long unavailable,
    @Nullable Long lost,
    @Nullable Long atRisk,
    @Nullable Long moving) {
  static final BlobCounts UNKNOWN = new BlobCounts(null, null, null, null, null);
}
