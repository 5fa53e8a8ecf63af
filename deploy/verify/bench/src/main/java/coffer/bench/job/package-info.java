/** The speed and the heap of batch jobs. */
@NullMarked
package coffer.bench.job;

import org.jspecify.annotations.NullMarked;
