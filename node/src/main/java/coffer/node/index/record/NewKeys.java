package coffer.node.index.record;

import coffer.kms.envelope.SealedKey;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.encryption.ObjectEncryption;
import java.util.List;

/**
 * New keys for the unchanged streams of an object.
 *
 * @param before the wrapped keys that the streams must still have, in order
 * @param sealedKey opens the new wrapped keys
 * @param wrappedKeys of the streams, in order
 */
public record NewKeys(
    List<byte[]> before,
    ObjectEncryption encryption,
    SealedKey sealedKey,
    List<byte[]> wrappedKeys) {
  /** The refusal of new keys for a locked version. */
  public static StoreException locked() {
    return new StoreException(
        Failure.FORBIDDEN,
        "The encryption type for the specified object can't be updated because that object is"
            + " protected by S3 Object Lock.");
  }
}
