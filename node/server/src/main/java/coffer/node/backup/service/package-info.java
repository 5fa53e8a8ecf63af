/** A node's side of backups and restores: the calls that commands make, and their execution. */
@NullMarked
package coffer.node.backup.service;

import org.jspecify.annotations.NullMarked;
