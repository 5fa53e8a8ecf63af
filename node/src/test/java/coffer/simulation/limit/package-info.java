/** The product's bounds and grace periods, which seeds shrink so that a short run reaches them. */
@NullMarked
package coffer.simulation.limit;

import org.jspecify.annotations.NullMarked;
