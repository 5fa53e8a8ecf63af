/**
 * The blob store: it writes a blob as shards or copies, where the layout puts them, and reads it
 * from whatever pieces there are. Begin with {@link coffer.node.storage.coded.LayoutBlobStore}.
 */
@NullMarked
package coffer.node.storage.coded;

import org.jspecify.annotations.NullMarked;
