package coffer.node.index.record;

import coffer.kms.envelope.SealedKey;
import java.util.List;

/**
 * The answer to an {@link ExtentQuery}.
 *
 * @param extents empty if the index no longer has them
 * @param sealedKey the key in the object's row, as far as it is known
 * @param deleted whether the object is gone, and its extents are only kept for their readers
 */
public record ExtentPage(List<Extent> extents, SealedKey sealedKey, boolean deleted) {}
