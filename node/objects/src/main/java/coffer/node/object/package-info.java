/**
 * The objects and multipart uploads: streams are encrypted as they arrive, stored inline or as
 * blobs, and committed to the index; reads take the reverse way. Begin with {@link
 * coffer.node.object.StoredObjects}, then {@link coffer.node.object.StreamWriter} and {@link
 * coffer.node.object.StreamReader}.
 */
@NullMarked
package coffer.node.object;

import org.jspecify.annotations.NullMarked;
