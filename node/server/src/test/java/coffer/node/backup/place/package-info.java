/** Tests of the places of backups. */
@NullMarked
package coffer.node.backup.place;

import org.jspecify.annotations.NullMarked;
