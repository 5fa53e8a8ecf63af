/**
 * Admission control, which guards against a node that accepts more work than it can finish: calls
 * then time out, their retries add work, and sound nodes look dead. {@link
 * coffer.http.server.load.LoadControl} is the entry.
 */
@NullMarked
package coffer.http.server.load;

import org.jspecify.annotations.NullMarked;
