package coffer.node.index.call;

import coffer.kms.envelope.SealedKey;
import coffer.kms.ring.KeyRing;
import coffer.node.index.record.Garbage;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.PagedObject;
import coffer.node.index.record.SealedCompletion;
import coffer.node.index.record.StreamPage;
import coffer.node.index.record.UploadRecord;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.QuotaUse;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Uploads;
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

  /**
   * The region's reply to the creation or lookup of a bucket that it lacks and will never get.
   *
   * @param group the group that takes new general purpose buckets
   */
  record Elsewhere(String group) implements IndexReply {}

  /**
   * The region's reply to a listing, once another group takes new general purpose buckets.
   *
   * @param group has the rest of the list
   */
  record SomeBuckets(List<Bucket> buckets, String group) implements IndexReply {}

  /** The reply to a put into a bucket that has or had versioning. */
  record Stored(Optional<String> versionId) implements IndexReply {}

  record Deleted(Objects.Deletion deletion) implements IndexReply {}

  record VersionPage(Objects.VersionListing listing) implements IndexReply {}

  /**
   * @param sealed as in {@link coffer.node.index.record.Completion}
   */
  @SuppressWarnings("AvoidCommonTypeNames") // nodes send this name to each other
  record Info(ObjectInfo info, Optional<SealedCompletion> sealed) implements IndexReply {
    public Info(ObjectInfo info) {
      this(info, Optional.empty());
    }
  }

  record Found(Optional<ObjectRecord> object) implements IndexReply {}

  record Paged(PagedObject object) implements IndexReply {}

  /**
   * An {@link coffer.node.index.record.ExtentPage}.
   *
   * @param rows as {@code ExtentCodec} encodes them, so that only their reader decodes them
   */
  record ExtentRows(List<byte[]> rows, SealedKey sealedKey, boolean deleted)
      implements IndexReply {}

  record ObjectListing(Objects.Listing listing) implements IndexReply {}

  record OneUpload(Optional<UploadRecord> upload) implements IndexReply {}

  record Parts(List<Uploads.Part> parts) implements IndexReply {}

  record UploadListing(Uploads.Listing listing) implements IndexReply {}

  /**
   * @param uses by the name of the bucket, or by account; empty while they are being counted
   */
  record Uses(Optional<Map<String, QuotaUse>> uses) implements IndexReply {}

  record Streams(Optional<StreamPage> page) implements IndexReply {}

  record JobRows(List<KeyRing.Row> rows) implements IndexReply {}

  /**
   * @param last the last sequence of any outbox of the group
   */
  record Events(List<NumberedEvent> events, long last) implements IndexReply {}

  /**
   * @param event as {@code EventCodec} encodes it
   */
  record NumberedEvent(long sequence, byte[] event) {}

  record OutboxRows(List<OutboxSums> rows) implements IndexReply {}

  /**
   * @param row as {@code OutboxRow} encodes it
   */
  record OutboxSums(String outbox, byte[] row) {}

  record GarbageRuns(List<Garbage> runs) implements IndexReply {}

  /**
   * @param founder the node that founds the group of the announced node's zone
   */
  record Announced(String founder) implements IndexReply {}

  /**
   * A {@link StoreException} on the wire.
   *
   * @param error see {@link Failure#wireName}
   */
  record Refused(String error, String message, Map<String, String> details) implements IndexReply {

    static Refused of(StoreException refusal) {
      return new Refused(
          refusal.failure().wireName(), String.valueOf(refusal.getMessage()), refusal.details());
    }

    StoreException exception() {
      return new StoreException(Failure.ofWireName(error), message, details);
    }
  }
}
