/** Measurements of what grows with the contents of a bucket. */
@NullMarked
package coffer.bench.large;

import org.jspecify.annotations.NullMarked;
