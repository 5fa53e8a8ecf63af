/**
 * The questions that commands put to the node of a data folder: {@code coffer check}, {@code coffer
 * doctor} and {@code coffer root-credentials}. Begin with {@link
 * coffer.node.cluster.check.Question}.
 */
@NullMarked
package coffer.node.cluster.check;

import org.jspecify.annotations.NullMarked;
