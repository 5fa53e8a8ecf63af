/** Real nodes on simulated hosts, their clients, and what their operator can do. */
@NullMarked
package coffer.simulation.cluster;

import org.jspecify.annotations.NullMarked;
