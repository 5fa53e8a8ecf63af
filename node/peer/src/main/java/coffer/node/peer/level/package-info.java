/**
 * The cluster's feature level: which formats and rules all members are known to have (decision 37).
 * Begin with {@link coffer.node.peer.level.FeatureLevel}.
 */
@NullMarked
package coffer.node.peer.level;

import org.jspecify.annotations.NullMarked;
