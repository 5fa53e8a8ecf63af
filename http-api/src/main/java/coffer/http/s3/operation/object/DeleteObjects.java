package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.VersionIds;
import coffer.http.s3.header.WriteConditions;
import coffer.http.s3.operation.RequestBodies;
import coffer.http.s3.operation.S3Operation;
import coffer.http.s3.operation.object.DeleteRequest.Entry;
import coffer.http.wire.BodyBufferBudget;
import coffer.http.wire.Headers;
import coffer.http.wire.RequestFacts;
import coffer.http.wire.S3Response;
import coffer.http.wire.checksum.DeclaredChecksums;
import coffer.leniency.Leniency;
import coffer.stage.RequestScope;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.object.BoundedParallel;
import coffer.store.object.Objects;
import coffer.store.object.Objects.Deletion;
import coffer.store.text.XmlWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * DeleteObjects: deletes up to 1,000 keys, each with its own result. In general purpose buckets
 * each key is authorized separately, because policies may refer to keys.
 */
public final class DeleteObjects implements S3Operation {
  /** Maximum number of concurrent deletions per request. */
  private static final int PARALLELISM = 16;

  private static final Logger LOG = LoggerFactory.getLogger(DeleteObjects.class);

  private final Access access;
  private final Objects objects;

  public DeleteObjects(Access access, Objects objects) {
    this.access = access;
    this.objects = objects;
  }

  /** The result for an entry. */
  sealed interface Result {

    /** The object was deleted or did not exist. */
    record Deleted(Entry entry, Deletion deletion) implements Result {}

    record Failed(Entry entry, S3Exception refusal) implements Result {}
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access
        .authorizeKeysLater(call, Need.WRITE)
        .thenCompose(
            bucket -> {
              requireChecksum(call.request().headers());
              RequestLock.checkBypass(call, bucket);
              return RequestBodies.process(
                  call,
                  BodyBufferBudget.BODY_BYTES_MAX,
                  body ->
                      run(
                          parse(call, bucket, body),
                          entry -> delete(call, bucket, entry),
                          call.request().facts()));
            });
  }

  private static DeleteRequest parse(S3Call call, Bucket bucket, byte[] body) {
    var request = DeleteRequest.parse(body);
    if (bucket.kind() == BucketKind.DIRECTORY
        && request.entries().stream().anyMatch(entry -> entry.key().isBlank())) {
      call.require(
          Leniency.BULK_DELETION_OF_BLANK_KEY,
          S3Error.InvalidRequest,
          "In a directory bucket, DeleteObjects does not support keys that have only white space.");
    }
    if (bucket.kind() == BucketKind.DIRECTORY
        && request.entries().stream().anyMatch(entry -> hasControlCharacter(entry.key()))) {
      call.require(
          Leniency.BULK_DELETION_OF_CONTROL_CHARACTER,
          S3Error.InvalidRequest,
          "In a directory bucket, DeleteObjects does not support keys with control characters.");
    }
    return request;
  }

  private static boolean hasControlCharacter(String key) {
    return key.chars().anyMatch(one -> Character.isISOControl(one) && "\t\n\r".indexOf(one) < 0);
  }

  /** Requires a checksum of the request body, as the API does. */
  public static void requireChecksum(Headers headers) {
    if (!headers.has("content-md5") && DeclaredChecksums.of(headers).algorithm().isEmpty()) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          "Missing required header for this request: Content-MD5 OR x-amz-checksum-*");
    }
  }

  private CompletionStage<Deletion> delete(S3Call call, Bucket bucket, Entry entry) {
    var key = ObjectKeys.check(entry.key());
    access.on(call, bucket).requireDeletion(key, entry.versionId(), entry.etag());
    return DeleteObject.delete(
        call.changing(objects, bucket, "DeleteObjects"),
        bucket,
        key,
        VersionIds.inDeleteEntry(bucket, key, entry.versionId()),
        WriteConditions.ofDelete(bucket, entry.etag(), entry.lastModifiedTime(), entry.size()),
        RequestLock.bypasses(access, call, bucket, key, entry.versionId()));
  }

  /** Deletes an entry; may also throw. */
  interface EntryDeletion {
    CompletionStage<Deletion> delete(Entry entry);
  }

  /** The access log of a bucket has a line for each key. */
  private static void note(RequestFacts facts, List<Result> outcomes) {
    if (facts.logged().isPresent()) {
      facts.deleted(
          outcomes.stream()
              .map(
                  outcome ->
                      switch (outcome) {
                        case Result.Deleted(var entry, var deletion) ->
                            new RequestFacts.DeletedKey(
                                entry.key(), entry.versionId(), 204, Optional.empty());
                        case Result.Failed(var entry, var refusal) ->
                            new RequestFacts.DeletedKey(
                                entry.key(),
                                entry.versionId(),
                                refusal.error().status(),
                                Optional.of(refusal.error().code()));
                      })
              .toList());
    }
  }

  private static CompletionStage<S3Response> run(
      DeleteRequest request, EntryDeletion deleting, RequestFacts facts) {
    return BoundedParallel.map(request.entries(), PARALLELISM, entry -> result(entry, deleting))
        .thenApply(
            outcomes -> {
              note(facts, outcomes);
              return S3Response.xml(200, xml(outcomes, request.quiet()));
            });
  }

  private static CompletionStage<Result> result(Entry entry, EntryDeletion deleting) {
    CompletionStage<Deletion> deleted;
    try {
      deleted = deleting.delete(entry);
    } catch (RuntimeException failure) {
      deleted = CompletableFuture.failedStage(failure);
    }
    return RequestScope.keep(deleted)
        .handle(
            (deletion, failure) ->
                failure == null
                    ? new Result.Deleted(entry, deletion)
                    : new Result.Failed(entry, refusal(failure)));
  }

  private static S3Exception refusal(Throwable failure) {
    var cause = S3Errors.cause(failure);
    if (cause instanceof S3Exception refusal) {
      return refusal;
    }
    LOG.warn("a delete failed", cause);
    return new S3Exception(S3Error.InternalError);
  }

  static byte[] xml(List<Result> outcomes, boolean quiet) {
    var xml = XmlWriter.document("DeleteResult");
    for (var outcome : outcomes) {
      switch (outcome) {
        case Result.Failed(var entry, var refusal) -> {
          xml.open("Error").text("Key", entry.key()).text("VersionId", entry.versionId());
          xml.text("Code", refusal.error().code());
          xml.text("Message", Optional.ofNullable(refusal.getMessage()));
          xml.close();
        }
        case Result.Deleted(var entry, var deletion) -> {
          if (!quiet) {
            deleted(xml, entry, deletion);
          }
        }
      }
    }
    return xml.bytes();
  }

  private static void deleted(XmlWriter xml, Entry entry, Deletion deletion) {
    xml.open("Deleted").text("Key", entry.key()).text("VersionId", entry.versionId());
    if (deletion.marker()) {
      xml.text("DeleteMarker", "true");
      xml.text("DeleteMarkerVersionId", deletion.versionId().orElse(VersionIds.NULL));
    }
    xml.close();
  }
}
