/** Access control lists, and the Object Ownership setting that enables them. */
@NullMarked
package coffer.store.acl;

import org.jspecify.annotations.NullMarked;
