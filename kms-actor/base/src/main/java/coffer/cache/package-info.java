/** Caches that are bounded by the memory of their entries. */
@NullMarked
package coffer.cache;

import org.jspecify.annotations.NullMarked;
