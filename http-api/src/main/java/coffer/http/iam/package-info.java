/** The STS API, and the query protocol that it shares with IAM. */
@NullMarked
package coffer.http.iam;

import org.jspecify.annotations.NullMarked;
