/**
 * The storage of encrypted blobs, as the rest of the node uses it. Begin with {@link
 * coffer.node.storage.BlobStore}, {@link coffer.node.storage.BlobWriter} and {@link
 * coffer.node.storage.BlobReader}.
 */
@NullMarked
package coffer.node.storage;

import org.jspecify.annotations.NullMarked;
