package coffer.store.object;

import coffer.policy.Principal;
import coffer.store.bucket.Bucket;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.event.Origin;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/**
 * The store of multipart uploads used by the operations. Stages fail like those of {@link Objects}.
 */
public interface Uploads {

  /**
   * A multipart upload in progress.
   *
   * @param headers the metadata to store with the object
   * @param checksumAlgorithm the algorithm chosen by the client; empty for none
   * @param initiator the ARN of the principal that created the upload
   */
  record Upload(
      String key,
      String uploadId,
      Instant initiated,
      Map<String, String> headers,
      ObjectEncryption encryption,
      Objects.EtagRule etagRule,
      Optional<ChecksumAlgorithm> checksumAlgorithm,
      Optional<Checksum.Type> checksumType,
      String initiator) {}

  /** An uploaded part. */
  record Part(
      int number, long size, String etag, Instant lastModified, Optional<Checksum> checksum) {}

  /** Creates an upload. The store assigns the upload ID; {@code draft.uploadId()} is ignored. */
  CompletionStage<Upload> create(Bucket bucket, Upload draft, Principal caller);

  /** As {@link Objects#by}. */
  default Uploads by(Origin origin) {
    return this;
  }

  /** Finds an upload by key and ID. */
  CompletionStage<Optional<Upload>> find(Bucket bucket, String key, String uploadId);

  /**
   * Stores a part and replaces an existing one with the same number. Fails with NoSuchUpload if the
   * upload has been completed or aborted meanwhile.
   */
  CompletionStage<Part> putPart(
      Bucket bucket, Upload upload, int number, Body body, Requester requester);

  /**
   * The parameters of CompleteMultipartUpload.
   *
   * @param parts the parts listed by the client, in ascending order
   * @param checksum the checksum of the full object, computed by the client
   * @param size the size of the full object, given by the client ({@code x-amz-mp-object-size})
   * @param consecutive whether part numbers must be consecutive, starting at 1 (directory buckets)
   */
  record Complete(
      Bucket bucket,
      Upload upload,
      List<ListedPart> parts,
      Optional<Checksum> checksum,
      OptionalLong size,
      WriteCondition condition,
      boolean consecutive) {}

  /** A part listed in CompleteMultipartUpload. */
  record ListedPart(int number, String etag, Optional<Checksum> checksum) {
    /** The ETag without its quotes. */
    public String bareEtag() {
      return etag.length() > 1 && etag.startsWith("\"") && etag.endsWith("\"")
          ? etag.substring(1, etag.length() - 1)
          : etag;
    }
  }

  /**
   * Atomically assembles the object from the listed parts; other parts are discarded. For some
   * minutes, repeating a successful call succeeds with the same ETag; another call for that upload
   * gets NoSuchUpload. Fails with InvalidPart, InvalidPartOrder, EntityTooSmall, BadDigest,
   * PreconditionFailed, NoSuchUpload.
   *
   * @param requester without the key of an upload under SSE-C, the result has no checksum
   */
  CompletionStage<ObjectInfo> complete(Complete complete, Requester requester);

  /**
   * Aborts an upload and discards its parts. Does nothing if the upload has been completed, for as
   * long as {@link #complete} can be repeated, and in a general purpose bucket if it has ended in
   * any way. Fails with NoSuchUpload for any other.
   */
  CompletionStage<Void> abort(Bucket bucket, String key, String uploadId);

  /**
   * Lists parts with numbers greater than {@code afterNumber} in ascending order, at most {@code
   * limit} + 1, so that the caller can see whether there are more. Unless the upload has an
   * algorithm, their checksums may be sealed.
   */
  CompletionStage<List<Part>> parts(
      Bucket bucket, Upload upload, int afterNumber, int limit, Requester requester);

  /**
   * The parameters of a listing of uploads, sorted by key and upload ID.
   *
   * @param afterUploadId include uploads of {@code afterKey} with a greater ID; empty to skip all
   *     uploads of {@code afterKey}
   */
  record ListQuery(
      Bucket bucket,
      String prefix,
      String delimiter,
      String afterKey,
      String afterUploadId,
      int limit) {}

  /** A page of uploads; {@code nextKey} and {@code nextUploadId} are present if there are more. */
  record Listing(
      List<Upload> uploads,
      List<String> commonPrefixes,
      Optional<String> nextKey,
      Optional<String> nextUploadId) {}

  CompletionStage<Listing> list(ListQuery query);
}
