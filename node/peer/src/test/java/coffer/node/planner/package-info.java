@NullMarked
package coffer.node.planner;

import org.jspecify.annotations.NullMarked;
