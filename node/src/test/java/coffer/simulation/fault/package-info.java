/** The faults and operator actions. {@link coffer.simulation.fault.Fault} lists them. */
@NullMarked
package coffer.simulation.fault;

import org.jspecify.annotations.NullMarked;
