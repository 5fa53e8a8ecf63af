/** The cluster's map as this node's replica of the region's rows has it. */
@NullMarked
package coffer.node.index.layout;

import org.jspecify.annotations.NullMarked;
