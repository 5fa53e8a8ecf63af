package coffer.node.storage.quorum;

import java.util.function.IntPredicate;

/**
 * The load of all writes of this node at the moment of an event. Under load, a blob waits for
 * slower pieces sooner.
 *
 * @param memoryFull whether the memory for cells that only slower pieces need is used up
 * @param backlogged whether the node of a piece is far behind with all blobs together
 */
public record Backpressure(boolean memoryFull, IntPredicate backlogged) {}
