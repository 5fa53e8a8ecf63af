package coffer.node.index.record;

import coffer.kms.envelope.SealedKey;
import org.jspecify.annotations.NullMarked;

/**
 * What the leader remembers of a completion, but cannot compare with its repetition, since it has
 * no key by then. The node that got the request does that.
 *
 * @param under the sealed key that gives the key of the completion
 * @param checksums those of the {@link coffer.store.object.CompletionDigest}, sealed; or empty
 */
@NullMarked
public record SealedCompletion(SealedKey under, String checksums) {
  /** The name under which {@link #checksums} is sealed. */
  public static final String NAME = "request";
}
