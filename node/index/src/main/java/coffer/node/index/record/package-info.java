/**
 * The records of the index: objects with their extents, uploads and garbage. Begin with {@link
 * coffer.node.index.record.ObjectRecord} and {@link coffer.node.index.record.Extent}.
 */
@NullMarked
package coffer.node.index.record;

import org.jspecify.annotations.NullMarked;
