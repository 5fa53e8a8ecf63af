package coffer.node.index.record;

import coffer.kms.envelope.ChecksumKey;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A stream whose checksums are to be sealed.
 *
 * @param key empty if it is gone, so that their values are dropped
 */
@NullMarked
public record StreamKey(int partNumber, String streamId, Optional<ChecksumKey> key) {
  /** So many extents fit into a log entry even if they all have inline data. */
  public static final int AT_ONCE_MAX = 100;
}
