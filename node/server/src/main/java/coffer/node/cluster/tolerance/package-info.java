/**
 * The fault tolerance of a store: how many zones, nodes or drives can fail right now, and which of
 * them are vital. Pure. Begin with {@link coffer.node.cluster.tolerance.ScopeTolerance}.
 */
@NullMarked
package coffer.node.cluster.tolerance;

import org.jspecify.annotations.NullMarked;
