@NullMarked
package coffer.node.peer.planner;

import org.jspecify.annotations.NullMarked;
