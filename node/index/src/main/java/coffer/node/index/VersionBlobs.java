package coffer.node.index;

import coffer.kms.envelope.SealedKey;
import java.util.List;
import java.util.Optional;

/**
 * A version of an object, or an upload in progress, with the blobs of its data.
 *
 * @param versionId {@code null} as a text for an object without a version; empty for an upload, and
 *     if the row that has it is damaged
 * @param sealedKeys those that its data keys are wrapped under
 * @param damaged whether one of its rows is damaged or missing
 */
public record VersionBlobs(
    String key,
    Optional<String> versionId,
    Optional<String> uploadId,
    List<GroupRows.BlobRow> blobs,
    List<SealedKey> sealedKeys,
    boolean damaged) {
  public VersionBlobs {
    blobs = List.copyOf(blobs);
    sealedKeys = List.copyOf(sealedKeys);
  }
}
