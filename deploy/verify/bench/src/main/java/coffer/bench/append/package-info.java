/** The cost of appending to a log and of reading it, as the log grows. */
@NullMarked
package coffer.bench.append;

import org.jspecify.annotations.NullMarked;
