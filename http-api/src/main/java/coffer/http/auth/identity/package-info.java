/** The identities that IAM and STS issue, and the record of when their keys were used. */
@NullMarked
package coffer.http.auth.identity;

import org.jspecify.annotations.NullMarked;
