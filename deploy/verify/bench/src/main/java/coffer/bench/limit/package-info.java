/** The limits of the client and of the machine. */
@NullMarked
package coffer.bench.limit;

import org.jspecify.annotations.NullMarked;
