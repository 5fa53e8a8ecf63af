package coffer.node.object;

import coffer.node.index.ObjectIndex;
import coffer.node.index.record.Extent;
import coffer.node.index.record.SealedChecksums;
import coffer.node.index.record.StreamOwner;
import coffer.node.index.record.UploadRecord;
import coffer.policy.Principal;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.checksum.Checksum;
import coffer.store.event.Origin;
import coffer.store.object.Body;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Requester;
import coffer.store.object.Uploads;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The multipart uploads, stored in the index and a blob store. The data keys of all parts are
 * wrapped under the sealed key that was chosen when the upload was created.
 */
public final class StoredUploads implements Uploads {
  private final ObjectIndex index;
  private final StoredStreams streams;
  private final EarlyQuotaCheck room;

  public StoredUploads(ObjectIndex index, StoredStreams streams) {
    this.index = index;
    this.streams = streams;
    this.room = new EarlyQuotaCheck(index);
  }

  @Override
  public Uploads by(Origin origin) {
    return new StoredUploads(index.by(origin), streams);
  }

  @Override
  public CompletionStage<Upload> create(Bucket bucket, Upload draft, Principal caller) {
    var initiated = streams.clock().instant();
    var random = streams.ids().next() + streams.ids().next();
    var upload =
        new Upload(
            draft.key(),
            UploadIds.of(bucket, draft.key(), initiated, random),
            initiated,
            draft.headers(),
            draft.encryption(),
            draft.etagRule(),
            draft.checksumAlgorithm(),
            draft.checksumType(),
            draft.initiator());
    return streams
        .wrappingKeys()
        .choose(bucket, draft.key(), draft.encryption(), caller)
        .thenCompose(under -> index.createUpload(bucket, new UploadRecord(upload, under)))
        .thenApply(nothing -> upload);
  }

  @Override
  public CompletionStage<Optional<Upload>> find(Bucket bucket, String key, String uploadId) {
    return index
        .findUpload(bucket, key, uploadId)
        .thenApply(found -> found.map(UploadRecord::upload));
  }

  @Override
  public CompletionStage<Part> putPart(
      Bucket bucket, Upload upload, int number, Body body, Requester requester) {
    return index
        .findUpload(bucket, upload.key(), upload.uploadId())
        .thenCompose(
            found -> {
              var under =
                  found.orElseThrow(() -> new StoreException(Failure.NO_SUCH_UPLOAD)).sealedKey();
              var writer = streams.writer();
              return room.part(
                  bucket,
                  upload,
                  number,
                  body,
                  () -> writer.write(bucket, number, under, upload.etagRule(), body, requester));
            })
        .thenCompose(
            extent -> {
              var indexed =
                  body.otherChecksums()
                      .thenApply(others -> asKept(bucket, extent, others, requester))
                      .thenCompose(
                          others ->
                              index.putPart(
                                  bucket, upload.key(), upload.uploadId(), extent, others));
              return streams
                  .writer()
                  .committed(bucket, extent, indexed)
                  .thenCompose(_ -> body.digests())
                  .thenApply(digests -> part(extent.withChecksum(digests.checksum())));
            });
  }

  /** The further checksums of a part are sealed if its own is. */
  private List<Checksum> asKept(
      Bucket bucket, Extent part, List<Checksum> others, Requester requester) {
    if (others.isEmpty() || !part.hasSealedChecksum()) {
      return others;
    }
    var key = streams.checksumKeys().of(bucket, part, requester);
    return others.stream().map(other -> SealedChecksums.seal(key, other)).toList();
  }

  private static Part part(Extent extent) {
    return new Part(
        extent.partNumber(),
        extent.plainLength(),
        extent.etag(),
        extent.lastModified(),
        extent.checksum());
  }

  @Override
  public CompletionStage<ObjectInfo> complete(Complete complete, Requester requester) {
    return new UploadCompletion(index, streams, complete, requester).run();
  }

  @Override
  public CompletionStage<Void> abort(Bucket bucket, String key, String uploadId) {
    return index
        .abortUpload(bucket, key, uploadId)
        .exceptionallyCompose(
            failure ->
                StageFailure.cause(failure) instanceof StoreException refused
                        && hasEnded(bucket, key, uploadId, refused)
                    ? CompletableFuture.completedStage(null)
                    : CompletableFuture.failedStage(failure));
  }

  private static boolean hasEnded(
      Bucket bucket, String key, String uploadId, StoreException refused) {
    return UploadRecord.isCompleted(refused)
        || (refused.failure() == Failure.NO_SUCH_UPLOAD
            && bucket.kind() == BucketKind.GENERAL_PURPOSE
            && UploadIds.wasIssued(bucket, key, uploadId));
  }

  @Override
  public CompletionStage<List<Part>> parts(
      Bucket bucket, Upload upload, int afterNumber, int limit, Requester requester) {
    return index
        .parts(bucket, upload, afterNumber, limit)
        .thenCompose(
            parts ->
                upload.checksumAlgorithm().isPresent()
                        && parts.stream().anyMatch(StoredUploads::isSealed)
                    ? openedParts(bucket, upload, afterNumber, limit, requester)
                    : CompletableFuture.completedFuture(parts));
  }

  private static boolean isSealed(Part part) {
    return part.checksum().filter(Checksum::isSealed).isPresent();
  }

  private CompletionStage<List<Part>> openedParts(
      Bucket bucket, Upload upload, int afterNumber, int limit, Requester requester) {
    return new StreamListing(index, StreamOwner.upload(bucket, upload.key(), upload.uploadId()))
        .after(afterNumber, limit + 1)
        .thenApply(
            page -> page.orElseThrow(() -> new StoreException(Failure.NO_SUCH_UPLOAD)).extents())
        .thenCompose(
            parts ->
                ChecksumKeys.compute(
                    parts.size(), () -> streams.checksumKeys().opened(bucket, parts, requester)))
        .thenApply(opened -> opened.stream().map(StoredUploads::part).toList());
  }

  @Override
  public CompletionStage<Listing> list(ListQuery query) {
    return index.listUploads(query);
  }
}
