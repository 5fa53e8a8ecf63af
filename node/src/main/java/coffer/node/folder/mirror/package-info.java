/**
 * The mirrors of a standalone node's keys, log and index on its other drives, and the choice of the
 * folder that it runs from. Begin with {@link coffer.node.folder.mirror.Home} and {@link
 * coffer.node.folder.mirror.Mirrors}.
 */
@NullMarked
package coffer.node.folder.mirror;

import org.jspecify.annotations.NullMarked;
