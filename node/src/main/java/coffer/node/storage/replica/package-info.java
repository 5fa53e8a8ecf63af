/**
 * The replication of blobs to several nodes, and the chunk calls between these. Begin with {@link
 * coffer.node.storage.replica.ReplicatedBlobStore} and {@link
 * coffer.node.storage.replica.ReplicatedBlob}.
 */
@NullMarked
package coffer.node.storage.replica;

import org.jspecify.annotations.NullMarked;
