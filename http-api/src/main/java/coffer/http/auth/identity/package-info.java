/** Accounts, users and their access keys. */
@NullMarked
package coffer.http.auth.identity;

import org.jspecify.annotations.NullMarked;
