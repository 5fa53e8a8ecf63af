package coffer.node.peer.placement;

/**
 * A piece of a blob, and the node that should hold it.
 *
 * @param nodeId may be that of a node that has just been removed; then nobody holds the slot
 */
public record Slot(PieceId piece, String nodeId) {}
