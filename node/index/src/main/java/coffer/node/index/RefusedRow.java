package coffer.node.index;

/**
 * A row whose value was not written under its key by this cluster.
 *
 * @param group {@code region} or {@code zone/<zone>}
 * @param kind for example {@code object}, as in the table of row keys
 * @param bucketId 32 hex digits; empty for rows that belong to no bucket
 * @param name the name in the row's key: an object, a bucket, a KMS key
 */
public record RefusedRow(String group, String kind, String bucketId, String name) {}
