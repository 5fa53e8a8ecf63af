/**
 * The pure decisions about a scope's layout: its code, its tables, and which nodes are out. Begin
 * with {@link coffer.node.planner.Planner}.
 */
@NullMarked
package coffer.node.planner;

import org.jspecify.annotations.NullMarked;
