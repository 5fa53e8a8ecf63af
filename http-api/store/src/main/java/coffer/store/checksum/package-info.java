/** Checksums: their algorithms, and their computation and combination. */
@NullMarked
package coffer.store.checksum;

import org.jspecify.annotations.NullMarked;
