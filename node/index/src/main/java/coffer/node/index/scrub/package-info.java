/** The scrubs of the index's rows, at the pace of the node. */
@NullMarked
package coffer.node.index.scrub;

import org.jspecify.annotations.NullMarked;
