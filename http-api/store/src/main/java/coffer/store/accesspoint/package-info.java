/**
 * Access points: named ways to a bucket, or to a directory of a node, with policies of their own.
 */
@NullMarked
package coffer.store.accesspoint;

import org.jspecify.annotations.NullMarked;
