package coffer.node.index;

import coffer.kms.envelope.SealedKey;
import coffer.store.encryption.ObjectEncryption;
import java.util.List;

/**
 * A version of an object, or an open upload, with the sealed keys that its data depends on.
 *
 * @param id of the version or the upload
 * @param bytes of its plaintext
 * @param sealedKeys several if its parts or appends were written under different ones
 */
public record SealedVersion(
    String key,
    String id,
    boolean upload,
    long bytes,
    ObjectEncryption encryption,
    List<SealedKey> sealedKeys) {}
