/**
 * The blobs on one disk: small ones packed into shared files by way of a journal, large ones in
 * RocksDB tables of their own. Begin with {@link coffer.node.storage.disk.LocalBlobs}, then {@link
 * coffer.node.storage.disk.ChunkStore} and {@link coffer.node.storage.disk.PackedBlobs}.
 */
@NullMarked
package coffer.node.storage.disk;

import org.jspecify.annotations.NullMarked;
