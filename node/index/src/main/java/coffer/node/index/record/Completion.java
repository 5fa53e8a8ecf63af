package coffer.node.index.record;

import coffer.store.object.ObjectInfo;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The result of completing an upload.
 *
 * @param info without its parts. With {@code sealed}, its checksum is under the completion's key
 */
@NullMarked
public record Completion(ObjectInfo info, Optional<SealedCompletion> sealed) {}
