package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.s3.header.ChecksumHeaders;
import coffer.http.s3.header.LifecycleHeaders;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.ResponseHeaders;
import coffer.http.s3.header.VersionIds;
import coffer.http.wire.Headers;
import coffer.http.wire.sse.CustomerKeyRules;
import coffer.leniency.Leniency;
import coffer.store.bucket.Bucket;
import coffer.store.lock.ObjectLock;
import coffer.store.lock.ObjectLockConfiguration;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Objects.Described;
import coffer.store.object.Objects.Handle;
import coffer.store.object.Requester;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The steps shared by GetObject and HeadObject: authorization, selection of the range, and response
 * headers.
 */
public final class ObjectRead {
  private final Access access;
  private final EncryptionDecider encryption;
  private final Objects objects;
  private final Clock clock;

  public ObjectRead(Access access, EncryptionDecider encryption, Objects objects, Clock clock) {
    this.clock = clock;
    this.access = access;
    this.encryption = encryption;
    this.objects = objects;
  }

  /** The clock for conditions with dates in the future. */
  Clock clock() {
    return clock;
  }

  /** An object, or its metadata, that the caller is authorized to read. */
  record Found<T>(Bucket bucket, T object) {}

  /** Authorizes the caller, then finds the object; fails with NoSuchKey if it does not exist. */
  CompletionStage<Found<Handle>> find(S3Call call) {
    return find(call, objects::find, Handle::info);
  }

  /** Like {@link #find}, but returns only the metadata. */
  CompletionStage<Found<Described>> info(S3Call call) {
    var request = call.request();
    boolean summed = wantsChecksum(request.headers());
    Lookup<Described> describing =
        summed || request.query().has("partNumber")
            ? (bucket, key, version) ->
                objects
                    .find(bucket, key, version)
                    .thenApply(found -> found.map(Described.class::cast))
            : (bucket, key, version) ->
                objects
                    .info(bucket, key, version)
                    .thenApply(found -> found.map(info -> () -> info));
    var found = find(call, describing, Described::info);
    return summed ? found.thenCompose(of -> withKey(call, of)) : found;
  }

  /** Selects the bytes of a request, with their checksum if the client asks for it. */
  CompletionStage<SelectedBytes> select(S3Call call, Bucket bucket, Described object) {
    var headers = call.request().headers();
    var summedFor =
        wantsChecksum(headers) ? Optional.of(call.requester(bucket)) : Optional.<Requester>empty();
    return SelectedBytes.of(headers, call.request().query(), object, summedFor);
  }

  private CompletionStage<Found<Described>> withKey(S3Call call, Found<Described> found) {
    var info = found.object().info();
    if (info.checksum().isEmpty()) {
      return CompletableFuture.completedStage(found);
    }
    return access
        .authorizeChecksums(call, found.bucket(), info.key(), info.encryption())
        .thenApply(permitted -> found);
  }

  private static boolean wantsChecksum(Headers headers) {
    return headers.first("x-amz-checksum-mode").filter("ENABLED"::equalsIgnoreCase).isPresent();
  }

  /** A look-up of an object or its metadata. */
  private interface Lookup<T> {
    CompletionStage<Optional<T>> at(Bucket bucket, String key, Optional<String> versionId);
  }

  private <T> CompletionStage<Found<T>> find(
      S3Call call, Lookup<T> looking, Function<T, ObjectInfo> told) {
    var query = call.request().query();
    var action = VersionIds.action(query, "s3:GetObject", "s3:GetObjectVersion");
    return access
        .authorize(call, action, Need.READ)
        .thenCompose(
            bucket -> {
              var version = VersionIds.requested(bucket, query);
              encryption.forRead(bucket, call.request().headers());
              var key = ObjectKeys.of(call.request());
              var looked = looking.at(bucket, key, version);
              return NotFound.require(access, call, bucket, key, version, looked)
                  .thenApply(
                      object -> {
                        var info = told.apply(object);
                        access.confirm(call, bucket, key, action, info);
                        call.requireSignatureFor(info.encryption().algorithm());
                        CustomerKeyRules.requireToRead(
                            info.encryption(), call.requester().customerKey());
                        return new Found<>(bucket, object);
                      });
            });
  }

  CompletionStage<Map<String, String>> headers(
      S3Call call, Bucket bucket, ObjectInfo info, SelectedBytes slice) {
    return LifecycleHeaders.of(bucket, info.key())
        .thenApply(lifecycle -> allHeaders(call, bucket, lifecycle, info, slice));
  }

  private Map<String, String> allHeaders(
      S3Call call,
      Bucket bucket,
      LifecycleHeaders lifecycle,
      ObjectInfo info,
      SelectedBytes slice) {
    var request = call.request().headers();
    var query = call.request().query();
    var headers = new LinkedHashMap<>(ResponseHeaders.of(bucket, info, request));
    if (!query.has(VersionIds.PARAMETER)) {
      lifecycle.addExpiration(headers, info);
    }
    headers.putAll(ResponseHeaders.overrides(query));
    slice.contentRange(info.size()).ifPresent(range -> headers.put("Content-Range", range));
    slice
        .partsCount()
        .ifPresent(count -> headers.put("x-amz-mp-parts-count", Integer.toString(count)));
    headers.putAll(ChecksumHeaders.headers(slice.checksum()));
    headers.putAll(StoredContext.headers(call, bucket, info));
    if (!call.allows(Leniency.TAG_COUNT_FOR_ALL_READERS)
        && headers.containsKey(ResponseHeaders.TAG_COUNT)
        && !access.on(call, bucket).permitsTagsOf(info, query.first(VersionIds.PARAMETER))) {
      headers.remove(ResponseHeaders.TAG_COUNT);
    }
    if (ObjectLockConfiguration.isOn(bucket)) {
      addLock(headers, call, bucket, info);
    }
    return headers;
  }

  /** Adds what the caller may know of the object's lock. */
  private void addLock(Map<String, String> headers, S3Call call, Bucket bucket, ObjectInfo info) {
    var lock = ObjectLock.of(info.headers());
    var shown =
        new ObjectLock(
            lock.retention()
                .filter(
                    retention ->
                        access.permits(
                            call, bucket, info.key(), "s3:GetObjectRetention", Need.READ)),
            lock.legalHold()
                .filter(
                    hold ->
                        access.permits(
                            call, bucket, info.key(), "s3:GetObjectLegalHold", Need.READ)));
    headers.putAll(shown.in(Map.of()));
  }
}
