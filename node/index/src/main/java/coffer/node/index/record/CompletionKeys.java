package coffer.node.index.record;

import coffer.kms.envelope.ChecksumKey;
import coffer.kms.envelope.SealedKey;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The keys with which the leader checks and stores a completion whose parts have sealed checksums.
 *
 * @param parts by stream id
 * @param own seals what is remembered of the completion
 * @param under the sealed key of the upload, from which {@code own} is derived
 */
@NullMarked
public record CompletionKeys(Map<String, ChecksumKey> parts, ChecksumKey own, SealedKey under) {}
