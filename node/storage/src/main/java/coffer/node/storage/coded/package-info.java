/**
 * The blob store: it writes a blob as shards or copies, where the layout puts them, and reads it
 * from whatever pieces there are.
 *
 * <h2>The fault in reads</h2>
 *
 * <p>Under a code k+m a read needs up to k pieces at once, so it meets faults far more often than
 * the read of a copy. A piece may be missing, slow, on a node that is down, or not yet moved to
 * where the layout wants it. Worst, it may return wrong bytes without an error. Decoding then
 * spreads them over the result, and nothing in the arithmetic tells which shard was wrong.
 *
 * <h2>Invariants of reads</h2>
 *
 * <ol>
 *   <li>Nothing here vouches for the bytes. The caller verifies each segment's authentication tag
 *       before a client gets it, and asks for another reading if that fails.
 *   <li>A chunk can be read while one copy or k different shards of one code can be reached,
 *       wherever they are. Shards of different codes are never mixed ({@code ShardWay}).
 *   <li>A blob is reported as lost only when all nodes and drives have answered. Otherwise it is
 *       unavailable, and the client retries ({@code ChunkSearch}).
 *   <li>The search for a wrong shard ends: each failed tag rules out a piece or the use of local
 *       parity, or turns on the checksums ({@code Doubts}).
 *   <li>A read has a piece repaired only after other pieces have given authentic bytes. A read that
 *       fails still reports damaged shards, since the repair checks what it builds from them
 *       ({@code Suspects}).
 *   <li>Decoding and reading ahead have budgets of memory, and second reads beside slow ones are
 *       rationed, so that a failed drive does not overload the rest.
 * </ol>
 *
 * <h2>The fault in writes</h2>
 *
 * <p>An upload sends k+m shards at once, and may last for hours. Meanwhile a node can fail,
 * restart, fill up or fall behind. Waiting for every shard would let the slowest node set the pace,
 * but acknowledging too few, or too many on one node, would let a single failure lose the blob. The
 * gateway holds only about one stripe and cannot ask the client for earlier bytes, so it cannot
 * simply start again. Slow clients are a danger too: each could hold the memory of a stripe while
 * others wait for it.
 *
 * <h2>Invariants of writes</h2>
 *
 * <p>The numbers in parentheses are those of {@code docs/design/invariants.md}.
 *
 * <ol>
 *   <li>A blob is durable only when so many shards are flushed that k remain after the loss of any
 *       one failure domain. That domain is the one that copies would survive in the same scope: a
 *       zone, a node or a drive. The blob also has at least as many shards beyond k as {@code
 *       min-redundancy} demands ({@code ShardQuorum}, {@code ShardLanes}, C1, C1a).
 *   <li>The quorum follows from the members, so no layout can weaken it ({@code ShardPlan}). If it
 *       is out of reach at the start, the blob is written as copies ({@code CodedWrites}).
 *   <li>A shard that fails or lags is dropped, and no longer counts for the quorum. The repair
 *       builds it later. On a single node a full drive is not passed over in this way, since no
 *       repair could follow ({@code ShardLanes}).
 *   <li>Each shard is finished with the checksums of all shards, against which the repair checks
 *       what it builds ({@code StripeEncoder}, C8a).
 *   <li>An upload that loses its quorum is read back from what is left, and written again as copies
 *       under a new id. The bytes must match the checksum of those that were accepted, and the old
 *       pieces are deleted only when the new blob has taken them all ({@code RestartingBlob}, C1d).
 *   <li>No row names a shard that was finished early to be read back. A restore must keep its
 *       blob's id, so it fails if it loses the quorum of its shards after the first stripe ({@code
 *       CodedBlob}).
 *   <li>The stripes of all uploads share a budget of memory. An upload waits for its turn, and one
 *       that only waits for its client moves its chunks to a temporary file when others need the
 *       memory ({@code StripeIntake}, {@code StripeMemory}).
 * </ol>
 *
 * <p>At run time, {@code QuorumCheck} checks the first before each acknowledgement. {@code
 * AbandonCheck} then keeps the pieces that the blob needs, and {@code Discards} asks the index
 * before the blob of a failed write is deleted.
 *
 * <p>Begin with {@link coffer.node.storage.coded.LayoutBlobStore}, then {@code PieceReader} for
 * reads. For writes, {@code CodedWrites} chooses between shards and copies, {@code CodedBlob} lists
 * the states of an upload, {@code ShardLanes} decides when it is durable, and {@code
 * RestartingBlob} takes over when the quorum is lost.
 */
@NullMarked
package coffer.node.storage.coded;

import org.jspecify.annotations.NullMarked;
