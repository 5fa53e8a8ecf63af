/** Buckets and their configuration. */
@NullMarked
package coffer.store.bucket;

import org.jspecify.annotations.NullMarked;
