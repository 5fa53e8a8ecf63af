/** The names that release 0.2.0 had for the public API in {@code coffer.store.acl}. */
@NullMarked
package coffer.http.acl;

import org.jspecify.annotations.NullMarked;
