package coffer.node.peer.partition;

import coffer.node.peer.placement.Scope;

/**
 * A blob that the index names.
 *
 * @param scope the nodes among which it is placed
 * @param storedBytes its length; 0 if that is unknown, as it may be for garbage
 * @param garbage whether it only waits for its deletion, and so needs no more copies
 */
public record ListedBlob(Scope scope, String blobId, long storedBytes, boolean garbage) {}
