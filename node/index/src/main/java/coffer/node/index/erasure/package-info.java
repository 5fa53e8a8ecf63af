/**
 * The erasure of deleted key material, and on request of all deleted rows, from the files of every
 * node.
 *
 * <h2>The fault</h2>
 *
 * <p>Deleting a row only adds a tombstone. The old value stays in the log, in a table or a blob
 * file of RocksDB, in checkpoints and in mirrors, on a quiet store for ever. With the root key,
 * anybody could read a deleted KMS key from there.
 *
 * <h2>Invariants</h2>
 *
 * <ol>
 *   <li>The request commits in the same log entry as the deletion ({@code KeyDeletions}).
 *   <li>A node reports a request as done only after it has seen the old files disappear. The mark
 *       for that lies among the files of the database, so it is lost whenever they are replaced by
 *       those of another node or a mirror, and the node erases again.
 *   <li>Every step can be repeated after a crash. A log entry is deleted only once the tables have
 *       it durably, and a value is overwritten only once no table refers to it.
 *   <li>Checkpoints are never taken away from a backup or a replica. The erasure waits for them.
 * </ol>
 *
 * <p>Begin with {@link coffer.node.index.erasure.Eraser}.
 */
@NullMarked
package coffer.node.index.erasure;

import org.jspecify.annotations.NullMarked;
