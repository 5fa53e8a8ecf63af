/** The names that release 0.2.0 had for the public API in {@code coffer.store.identity}. */
@NullMarked
package coffer.http.identity;

import org.jspecify.annotations.NullMarked;
