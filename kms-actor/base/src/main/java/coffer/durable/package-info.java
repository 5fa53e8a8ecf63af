/** Crash-safe operations on small files and folders. */
@NullMarked
package coffer.durable;

import org.jspecify.annotations.NullMarked;
