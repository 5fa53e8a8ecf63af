/**
 * The calls for single pieces, on this node or another. {@link
 * coffer.node.storage.piece.PieceWriter} writes one and {@link coffer.node.storage.piece.Pieces}
 * reads them. Between nodes, {@link coffer.node.storage.piece.ChunkCalls} sends and {@link
 * coffer.node.storage.piece.ChunkHandler} receives.
 */
@NullMarked
package coffer.node.storage.piece;

import org.jspecify.annotations.NullMarked;
