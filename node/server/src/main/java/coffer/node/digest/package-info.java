/** Digests of a stopped node's data, to compare nodes. */
@NullMarked
package coffer.node.digest;

import org.jspecify.annotations.NullMarked;
