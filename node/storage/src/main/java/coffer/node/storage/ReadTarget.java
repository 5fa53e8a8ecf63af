package coffer.node.storage;

import java.util.function.Supplier;

/**
 * The destination of a chunk that is read.
 *
 * @param length of the chunk, unless the disk has changed it
 * @param array allocates an array of that length, whose content does not matter, and which may be
 *     returned as the result; after a failure it may still be written to
 */
public record ReadTarget(int length, Supplier<byte[]> array) {}
