/** The headers of server-side encryption. */
@NullMarked
package coffer.http.wire.sse;

import org.jspecify.annotations.NullMarked;
