/** The command line options and the plan that results from them. */
@NullMarked
package coffer.bench.option;

import org.jspecify.annotations.NullMarked;
