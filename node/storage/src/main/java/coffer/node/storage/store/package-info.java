/**
 * The blob store, {@link coffer.node.storage.store.LayoutBlobStore}, and its reads. {@code
 * PieceReader} reads a blob from whatever pieces there are. Writes are in {@link
 * coffer.node.storage.write}.
 *
 * <h2>The fault</h2>
 *
 * <p>Under a code k+m a read needs up to k pieces at once, so it meets faults far more often than
 * the read of a copy. A piece may be missing, slow, on a node that is down, or not yet moved to
 * where the layout wants it. Worst, it may return wrong bytes without an error. Decoding then
 * spreads them over the result, and nothing in the arithmetic tells which shard was wrong.
 *
 * <h2>Invariants</h2>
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
 */
@NullMarked
package coffer.node.storage.store;

import org.jspecify.annotations.NullMarked;
