/** Measurements with increasing numbers of nodes and objects. */
@NullMarked
package coffer.bench.scale;

import org.jspecify.annotations.NullMarked;
