package coffer.node.index.call;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.node.index.record.Garbage;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.UploadRecord;
import coffer.store.bucket.Bucket;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Uploads;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The reply to an {@link IndexCall}. */
public sealed interface IndexReply {

  record Done() implements IndexReply {}

  record Flag(boolean value) implements IndexReply {}

  /** The read index: the last entry applied to the leader's rows. */
  record Applied(long index) implements IndexReply {}

  record OneBucket(Optional<Bucket> bucket) implements IndexReply {}

  record Buckets(List<Bucket> buckets) implements IndexReply {}

  /** The reply to a put into a bucket that has or had versioning. */
  record Stored(Optional<String> versionId) implements IndexReply {}

  record Deleted(Objects.Deletion deletion) implements IndexReply {}

  record VersionPage(Objects.VersionListing listing) implements IndexReply {}

  record Info(ObjectInfo info) implements IndexReply {}

  record Found(Optional<ObjectRecord> object) implements IndexReply {}

  record ObjectListing(Objects.Listing listing) implements IndexReply {}

  record OneUpload(Optional<UploadRecord> upload) implements IndexReply {}

  record Parts(List<Uploads.Part> parts) implements IndexReply {}

  record UploadListing(Uploads.Listing listing) implements IndexReply {}

  record GarbageRuns(List<Garbage> runs) implements IndexReply {}

  /**
   * @param founder the node that founds the group of the announced node's zone
   */
  record Announced(String founder) implements IndexReply {}

  /**
   * An {@link S3Exception} on the wire.
   *
   * @param error the name of an {@link S3Error}; unknown names are read as InternalError
   */
  record Refused(String error, String message, Map<String, String> details) implements IndexReply {

    static Refused of(S3Exception refusal) {
      return new Refused(
          refusal.error().name(), String.valueOf(refusal.getMessage()), refusal.details());
    }

    S3Exception exception() {
      return Arrays.stream(S3Error.values())
          .filter(known -> known.name().equals(error))
          .findFirst()
          .map(known -> new S3Exception(known, message, details))
          .orElseGet(() -> new S3Exception(S3Error.InternalError));
    }
  }
}
