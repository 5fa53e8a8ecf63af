package coffer.node.index.record;

import coffer.kms.envelope.SealedKey;
import coffer.store.object.Uploads;

/**
 * The index's record of a multipart upload.
 *
 * @param sealedKey the key that wraps its parts' data keys
 */
public record UploadRecord(Uploads.Upload upload, SealedKey sealedKey) {}
