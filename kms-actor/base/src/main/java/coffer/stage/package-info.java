/**
 * Tools for {@link java.util.concurrent.CompletionStage}: timeouts, back-off, failure causes, the
 * request that work belongs to, and where it spends its time.
 */
@NullMarked
package coffer.stage;

import org.jspecify.annotations.NullMarked;
