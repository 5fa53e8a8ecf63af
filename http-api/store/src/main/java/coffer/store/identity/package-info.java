/** The accounts that own buckets, and the lookup of access keys. */
@NullMarked
package coffer.store.identity;

import org.jspecify.annotations.NullMarked;
