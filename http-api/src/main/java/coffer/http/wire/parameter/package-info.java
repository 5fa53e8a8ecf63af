/**
 * Which parameters each operation has. Those of other operations are removed from a request before
 * the operation or a policy sees it, so that a caller cannot satisfy a condition with a parameter
 * that has no effect.
 */
@NullMarked
package coffer.http.wire.parameter;

import org.jspecify.annotations.NullMarked;
