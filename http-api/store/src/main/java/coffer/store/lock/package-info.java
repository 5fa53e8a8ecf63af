/**
 * Object Lock: the retention and legal hold of object versions, and the default retention of
 * buckets. Begin with {@link coffer.store.lock.ObjectLock}.
 */
@NullMarked
package coffer.store.lock;

import org.jspecify.annotations.NullMarked;
