/** The behaviour of a store under many more connections than saturate it. */
@NullMarked
package coffer.bench.overload;

import org.jspecify.annotations.NullMarked;
