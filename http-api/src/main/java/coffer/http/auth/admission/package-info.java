/** The refusal of suspended accounts, and the rate limits of accounts and users. */
@NullMarked
package coffer.http.auth.admission;

import org.jspecify.annotations.NullMarked;
