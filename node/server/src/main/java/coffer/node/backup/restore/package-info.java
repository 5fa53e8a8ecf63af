/** The restore of a backup, whole or by bucket, through a running node. */
@NullMarked
package coffer.node.backup.restore;

import org.jspecify.annotations.NullMarked;
