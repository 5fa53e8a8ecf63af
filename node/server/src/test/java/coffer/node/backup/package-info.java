/** Tests of backups without a node. */
@NullMarked
package coffer.node.backup;

import org.jspecify.annotations.NullMarked;
