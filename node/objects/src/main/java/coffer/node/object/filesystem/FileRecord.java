package coffer.node.object.filesystem;

import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.object.Body.Digests;
import coffer.store.object.CompletionDigest;
import coffer.store.object.Uploads.Complete;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What S3 knows of a file beyond its bytes, stored in its extended attribute {@code user.coffer}.
 *
 * @param size with {@code modified}, tells whether another program has changed the file since
 * @param modified in nanoseconds since 1970
 * @param algorithm the algorithm of the checksum, if there is one
 * @param upload the ID of the multipart upload that made the file, if there was one
 * @param completion of that upload; absent in records of earlier releases
 */
record FileRecord(
    long size,
    long modified,
    String etag,
    Map<String, String> headers,
    @Nullable String algorithm,
    @Nullable String type,
    @Nullable String checksum,
    @Nullable String upload,
    @Nullable CompletionDigest completion) {

  /** The record of bytes that a client has sent; the ETag is their MD5. */
  static FileRecord of(Digests digests, Map<String, String> headers) {
    return of(digests.md5Hex().orElseThrow(), headers, digests.checksum());
  }

  static FileRecord of(String etag, Map<String, String> headers, Optional<Checksum> checksum) {
    return new FileRecord(
        0,
        0,
        etag,
        headers,
        checksum.map(of -> of.algorithm().name()).orElse(null),
        checksum.map(of -> of.type().name()).orElse(null),
        checksum.map(Checksum::value).orElse(null),
        null,
        null);
  }

  FileRecord completedBy(Complete complete) {
    return new FileRecord(
        size,
        modified,
        etag,
        headers,
        algorithm,
        type,
        checksum,
        complete.upload().uploadId(),
        CompletionDigest.of(complete));
  }

  /** Whether the completion repeats the one that made the file. */
  boolean isRepeatedBy(Complete complete) {
    return complete.upload().uploadId().equals(upload)
        && complete.size().orElse(size) == size
        && (completion == null
            ? JoinedParts.lists(complete, etag, sum())
            : completion.isRepeatedBy(complete));
  }

  FileRecord at(long size, long modified) {
    return new FileRecord(
        size, modified, etag, headers, algorithm, type, checksum, upload, completion);
  }

  Optional<Checksum> sum() {
    return algorithm == null || type == null || checksum == null
        ? Optional.empty()
        : Optional.of(
            new Checksum(
                ChecksumAlgorithm.valueOf(algorithm), Checksum.Type.valueOf(type), checksum));
  }
}
