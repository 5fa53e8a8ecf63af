/**
 * Where backups are kept: {@link coffer.node.backup.place.BackupPlace}, a folder or an S3 bucket.
 */
@NullMarked
package coffer.node.backup.place;

import org.jspecify.annotations.NullMarked;
