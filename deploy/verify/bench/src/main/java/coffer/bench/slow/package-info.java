/** The behaviour of a store with many slow or paused transfers. */
@NullMarked
package coffer.bench.slow;

import org.jspecify.annotations.NullMarked;
