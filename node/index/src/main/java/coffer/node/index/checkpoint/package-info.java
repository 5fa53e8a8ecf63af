/**
 * The catching up of a replica that is behind its leader's log, or has damaged rows: it fetches the
 * files of another replica's checkpoint, and then the entries that this one has kept for it. Begin
 * with {@link coffer.node.index.checkpoint.RowTransfers}.
 */
@NullMarked
package coffer.node.index.checkpoint;

import org.jspecify.annotations.NullMarked;
