/**
 * Backups of a running node or cluster, and their restore. {@link coffer.node.backup.Backup} and
 * {@link coffer.node.backup.restore.Restore} run in the process of the command and do the work;
 * they call {@link coffer.node.backup.service.BackupService}, a node's side, over a socket in its
 * data folder. {@link coffer.node.backup.format.Manifest} describes what a backup consists of.
 */
@NullMarked
package coffer.node.backup;

import org.jspecify.annotations.NullMarked;
