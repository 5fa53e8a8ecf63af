@NullMarked
package coffer.node.peer.placement;

import org.jspecify.annotations.NullMarked;
