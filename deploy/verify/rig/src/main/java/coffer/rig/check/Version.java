package coffer.rig.check;

import java.util.Optional;

/**
 * The version of an object after a write.
 *
 * @param value the number of the operation that wrote the bytes
 * @param etag empty if unknown, since no client received it
 */
public record Version(long value, Optional<String> etag) {}
