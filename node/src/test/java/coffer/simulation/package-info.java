/**
 * Whole clusters of real nodes in one thread, with faults that a seed decides. See {@code
 * docs/design/simulation.md}, and begin with {@link coffer.simulation.Run}.
 */
@NullMarked
package coffer.simulation;

import org.jspecify.annotations.NullMarked;
