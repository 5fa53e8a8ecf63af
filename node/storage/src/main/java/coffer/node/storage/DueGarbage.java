package coffer.node.storage;

import coffer.node.peer.placement.Scope;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A batch of blobs that are to be deleted as garbage.
 *
 * @param age the least time for which all of them have been garbage
 * @param stillDue asked again before each node gets the batch, since that may be minutes later, and
 *     a restore may be writing blobs with these ids by then; it must not block
 */
public record DueGarbage(
    Scope scope, List<String> blobIds, Duration age, BooleanSupplier stillDue) {}
