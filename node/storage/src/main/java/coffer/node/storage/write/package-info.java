/**
 * The writing of a blob, as shards or copies.
 *
 * <p>{@link coffer.node.storage.write.BlobWrites} chooses the nodes and starts a {@code
 * QuorumWriter}. That writer has three parts: a {@code Striping} cuts the chunks into cells, a
 * {@code PieceSender} takes them to each piece, and the state machine in {@link
 * coffer.node.storage.quorum} decides when the blob is durable. If the quorum is lost, {@code
 * RestartingBlob} goes on with a new writer.
 *
 * <h2>The fault</h2>
 *
 * <p>An upload sends several pieces at once, and may last for hours. Meanwhile a node can fail,
 * restart, fill up or fall behind. Waiting for every piece would let the slowest node set the pace,
 * but acknowledging too few, or too many on one node, would let a single failure lose the blob. The
 * gateway holds only about one stripe and cannot ask the client for earlier bytes, so it cannot
 * simply start again. Slow clients are a danger too: each could hold the memory of a stripe while
 * others wait for it.
 *
 * <h2>Invariants</h2>
 *
 * <p>The numbers in parentheses are those of {@code docs/design/invariants.md}.
 *
 * <ol>
 *   <li>A blob is durable only when so many pieces are flushed that k remain after the loss of any
 *       one failure domain: a zone, a node or a drive. It also has at least as many pieces beyond k
 *       as {@code min-redundancy} demands ({@code Quorum}, {@code Transition}, C1, C1a).
 *   <li>The quorum follows from the members, so no layout can weaken it ({@code CopyPlan}, {@code
 *       ShardPlan}). If that of shards is out of reach at the start, the blob is written as copies
 *       ({@code BlobWrites}).
 *   <li>A piece that fails or lags is dropped, and no longer counts for the quorum. The repair
 *       builds it later. On a single node a full drive is not passed over in this way, since no
 *       repair could follow ({@code Transition}).
 *   <li>Each shard is finished with the checksums of all shards, against which the repair checks
 *       what it builds ({@code StripeEncoder}, C8a).
 *   <li>An upload that loses its quorum is read back from what is left, and written again as copies
 *       under a new id. The bytes must match the checksum of those that were accepted, and the old
 *       pieces are deleted only when the new blob has taken them all ({@code RestartingBlob}, C1d).
 *   <li>No row names a piece that was finished early to be read back. A restore must keep its
 *       blob's id, so it fails if it loses its quorum after the first stripe ({@code
 *       RestartPolicy}).
 *   <li>The stripes of all uploads share a budget of memory. An upload waits for its turn, and one
 *       that only waits for its client moves its chunks to a temporary file when others need the
 *       memory ({@code StripeIntake}, {@code StripeMemory}).
 * </ol>
 *
 * <p>At run time, {@code QuorumCheck} checks the first before each acknowledgement. {@code
 * AbandonCheck} then keeps the pieces that the blob needs, and {@code Discards} asks the index
 * before the blob of a failed write is deleted.
 */
@NullMarked
package coffer.node.storage.write;

import org.jspecify.annotations.NullMarked;
