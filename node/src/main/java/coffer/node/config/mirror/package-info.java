/**
 * The mirrors of a standalone node's keys, log and index on its other drives, and the choice of the
 * folder that it runs from. Begin with {@link coffer.node.config.mirror.Home} and {@link
 * coffer.node.config.mirror.Mirrors}.
 */
@NullMarked
package coffer.node.config.mirror;

import org.jspecify.annotations.NullMarked;
