/** The comparison of lifecycle rules with DeleteObjects. */
@NullMarked
package coffer.bench.expiry;

import org.jspecify.annotations.NullMarked;
