/** Simulated hardware: hosts, their drives with a volatile cache, and the network between them. */
@NullMarked
package coffer.simulation.machine;

import org.jspecify.annotations.NullMarked;
