/**
 * Makes a consistent index from a damaged one, for which there is no other copy.
 *
 * <p>Every intact row is kept, unless it could give somebody access that was revoked. Nothing is
 * lost, or returns to an earlier state, without a report. Every object that remains has all its
 * extents. Begin with {@link coffer.node.index.salvage.Salvage} for a backup, and with {@link
 * coffer.node.index.salvage.GroupRecovery} for a data folder.
 */
@NullMarked
package coffer.node.index.salvage;

import org.jspecify.annotations.NullMarked;
