/**
 * The building of a blob's pieces from any others, without a key. {@link
 * coffer.node.storage.rebuild.Plan} decides what to build and {@link
 * coffer.node.storage.rebuild.Surplus} what may then be deleted, both pure; {@link
 * coffer.node.storage.rebuild.Rebuilder} does the work.
 */
@NullMarked
package coffer.node.storage.rebuild;

import org.jspecify.annotations.NullMarked;
