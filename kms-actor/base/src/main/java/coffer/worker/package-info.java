/**
 * Background work: the one kind of worker, the list of those that run, back-off and rate limits.
 */
@NullMarked
package coffer.worker;

import org.jspecify.annotations.NullMarked;
