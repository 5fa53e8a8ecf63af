/** How an object is encrypted: the algorithm, and what names its key. */
@NullMarked
package coffer.store.encryption;

import org.jspecify.annotations.NullMarked;
