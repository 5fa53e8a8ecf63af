/** The search for leaks, under a long load that keeps the stored data the same. */
@NullMarked
package coffer.bench.endurance;

import org.jspecify.annotations.NullMarked;
