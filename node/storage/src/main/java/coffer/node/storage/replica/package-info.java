/**
 * The calls for pieces between nodes, and the writing of a blob as copies. Begin with {@link
 * coffer.node.storage.replica.Replication} and {@link coffer.node.storage.replica.ChunkCalls}.
 */
@NullMarked
package coffer.node.storage.replica;

import org.jspecify.annotations.NullMarked;
