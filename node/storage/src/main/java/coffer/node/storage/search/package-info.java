/**
 * The search for the nodes that hold the pieces of blobs, for work in the background. Repair, the
 * census, {@code coffer check} and backups all use {@link coffer.node.storage.search.PieceSearch}.
 * They differ in the question, and in when they have found enough.
 */
@NullMarked
package coffer.node.storage.search;

import org.jspecify.annotations.NullMarked;
