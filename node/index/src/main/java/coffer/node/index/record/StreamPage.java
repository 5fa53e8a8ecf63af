package coffer.node.index.record;

import coffer.kms.envelope.SealedKey;
import coffer.store.encryption.ObjectEncryption;
import java.util.List;

/**
 * Consecutive streams of a {@link StreamOwner}, few enough to be replaced in one log entry.
 *
 * @param group the name of the owner's extents, which differs for each write of an object
 * @param sealedKey the key in the owner's row
 * @param moving whether a move to another KMS key has begun and not finished
 * @param last whether no streams follow
 */
public record StreamPage(
    String group,
    ObjectEncryption encryption,
    SealedKey sealedKey,
    boolean moving,
    List<Extent> extents,
    boolean last) {
  /** So many streams without inline data fit into a reply, even with the longest contexts. */
  public static final int WITHOUT_DATA_MAX = 500;
}
