/** OpenID Connect: the tokens of identity providers and the keys that sign them. */
@NullMarked
package coffer.http.auth.oidc;

import org.jspecify.annotations.NullMarked;
