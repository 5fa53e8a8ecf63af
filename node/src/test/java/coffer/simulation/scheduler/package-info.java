/**
 * Simulated threads, processes, time and randomness. Begin with {@link
 * coffer.simulation.scheduler.Scheduler}. Only one thread runs at a time, so no class of the
 * simulation needs a lock.
 */
@NullMarked
package coffer.simulation.scheduler;

import org.jspecify.annotations.NullMarked;
