/** The clients of a simulated cluster, and the history of what they were told. */
@NullMarked
package coffer.simulation.client;

import org.jspecify.annotations.NullMarked;
