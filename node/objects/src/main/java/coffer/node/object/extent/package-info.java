/**
 * The search for the extents of a range, in an object that may have 10,000. Begin with {@link
 * coffer.node.object.extent.ObjectExtents}.
 */
@NullMarked
package coffer.node.object.extent;

import org.jspecify.annotations.NullMarked;
