/** Authentication: callers, session tokens and authenticated requests. */
@NullMarked
package coffer.http.auth;

import org.jspecify.annotations.NullMarked;
