/**
 * The checksums of the S3 API: algorithms, incremental computation and comparison with declared
 * values.
 */
@NullMarked
package coffer.store.checksum;

import org.jspecify.annotations.NullMarked;
