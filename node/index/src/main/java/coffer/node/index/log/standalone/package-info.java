/**
 * The log of a standalone node, in the files of Ratis, but without a quorum. Begin with {@link
 * coffer.node.index.log.standalone.StandaloneLog}.
 */
@NullMarked
package coffer.node.index.log.standalone;

import org.jspecify.annotations.NullMarked;
