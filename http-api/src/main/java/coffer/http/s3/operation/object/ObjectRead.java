package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.s3.header.ByteRange;
import coffer.http.s3.header.ChecksumHeaders;
import coffer.http.s3.header.EntityTags;
import coffer.http.s3.header.HttpDates;
import coffer.http.s3.header.LifecycleHeaders;
import coffer.http.s3.header.NumberParameters;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.ResponseHeaders;
import coffer.http.s3.header.VersionIds;
import coffer.http.wire.Headers;
import coffer.http.wire.Query;
import coffer.http.wire.sse.CustomerKeyRules;
import coffer.leniency.Leniency;
import coffer.store.bucket.Bucket;
import coffer.store.checksum.Checksum;
import coffer.store.lock.ObjectLock;
import coffer.store.lock.ObjectLockConfiguration;
import coffer.store.object.ObjectInfo;
import coffer.store.object.ObjectInfo.PartInfo;
import coffer.store.object.Objects;
import coffer.store.object.Objects.Described;
import coffer.store.object.Objects.Handle;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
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
    boolean ofPart =
        request.query().has("partNumber")
            || (request.headers().has("range") && wantsChecksum(request.headers()));
    Lookup<ObjectInfo> looking = ofPart ? objects::infoWithParts : objects::info;
    boolean summed = wantsChecksum(request.headers());
    Lookup<Described> describing =
        (bucket, key, version) ->
            looking
                .at(bucket, key, version)
                .thenCompose(
                    found ->
                        summed
                            ? objects.describe(bucket, version, found)
                            : CompletableFuture.completedFuture(found.map(info -> () -> info)));
    var found = find(call, describing, Described::info);
    return summed ? found.thenCompose(of -> withKey(call, of)) : found;
  }

  /** Selects the bytes of a request, and opens their checksum if the client asks for it. */
  CompletionStage<SelectedBytes> select(S3Call call, Bucket bucket, Described object) {
    var headers = call.request().headers();
    var query = call.request().query();
    var slice = SelectedBytes.of(headers, query, object.info());
    return slice.checksum().filter(Checksum::isSealed).isPresent() && wantsChecksum(headers)
        ? object
            .withChecksums(slice.from(), slice.length(), call.requester(bucket))
            .thenApply(opened -> SelectedBytes.of(headers, query, opened))
        : CompletableFuture.completedFuture(slice);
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

  /**
   * The bytes selected by a request.
   *
   * @param status 200, or 206 for a part of the object
   * @param partsCount the number of parts, for requests with a part number
   * @param checksum the checksum of these bytes, if known
   */
  record SelectedBytes(
      int status, long from, long length, OptionalInt partsCount, Optional<Checksum> checksum) {

    /**
     * Determines the selected bytes. Fails with InvalidRange, InvalidPartNumber, InvalidRequest or
     * InvalidArgument.
     */
    static SelectedBytes of(Headers headers, Query query, ObjectInfo info) {
      var range = headers.first("range").filter(text -> isCurrent(headers, info));
      var part = query.first("partNumber");
      if (part.isPresent()) {
        if (headers.has("range")) {
          throw new S3Exception(
              S3Error.InvalidRequest,
              "Cannot specify both Range header and partNumber query parameter");
        }
        return ofPart(NumberParameters.partNumber(part.get()), info);
      }
      return range
          .flatMap(text -> ByteRange.parse(text, info.size()))
          .map(bytes -> ofRange(206, bytes.from(), bytes.length(), info))
          .orElseGet(() -> ofRange(200, 0, info.size(), info));
    }

    /**
     * Selects bytes by their position. They have a checksum if they are all of the object, or
     * exactly one part.
     */
    private static SelectedBytes ofRange(int status, long from, long length, ObjectInfo info) {
      var checksum =
          length == info.size()
              ? info.checksum()
              : partAt(from, length, info).flatMap(part -> checksumOf(part, info));
      return new SelectedBytes(status, from, length, OptionalInt.empty(), checksum);
    }

    /** Whether {@code If-Range} permits a range response. */
    private static boolean isCurrent(Headers headers, ObjectInfo info) {
      var validator = headers.first("if-range");
      if (validator.isEmpty()) {
        return true;
      }
      return EntityTags.bare(validator.get()).equals(info.etag())
          || HttpDates.parse(validator.get())
              .filter(HttpDates.seconds(info.lastModified())::equals)
              .isPresent();
    }

    private static SelectedBytes ofPart(int number, ObjectInfo info) {
      var parts = info.parts();
      if (number > Math.max(parts.size(), 1)) {
        throw new S3Exception(
            S3Error.InvalidPartNumber,
            S3Error.InvalidPartNumber.message(),
            Map.of(
                "PartNumberRequested",
                Integer.toString(number),
                "ActualPartCount",
                Integer.toString(Math.max(parts.size(), 1))));
      }
      if (parts.isEmpty()) {
        return ofRange(info.size() == 0 ? 200 : 206, 0, info.size(), info);
      }
      var from = 0L;
      for (var before : parts.subList(0, number - 1)) {
        from += before.size();
      }
      var part = parts.get(number - 1);
      return new SelectedBytes(
          part.size() == 0 ? 200 : 206,
          from,
          part.size(),
          OptionalInt.of(parts.size()),
          checksumOf(part, info));
    }

    private static Optional<PartInfo> partAt(long from, long length, ObjectInfo info) {
      long start = 0;
      for (var part : info.parts()) {
        if (start == from && part.size() == length) {
          return Optional.of(part);
        }
        start += part.size();
      }
      return Optional.empty();
    }

    /**
     * It has the type of the object's checksum. If that covers the full object, S3 returns none for
     * one of several parts.
     */
    private static Optional<Checksum> checksumOf(PartInfo part, ObjectInfo info) {
      return info.checksum()
          .map(Checksum::type)
          .filter(type -> type == Checksum.Type.COMPOSITE || info.parts().size() == 1)
          .flatMap(
              type -> part.checksum().map(own -> new Checksum(own.algorithm(), type, own.value())));
    }

    Optional<String> contentRange(long size) {
      return status == 206
          ? Optional.of(new ByteRange(from, length).contentRange(size))
          : Optional.empty();
    }
  }

  Map<String, String> headers(S3Call call, Bucket bucket, ObjectInfo info, SelectedBytes slice) {
    var request = call.request().headers();
    var query = call.request().query();
    var headers = new LinkedHashMap<>(ResponseHeaders.of(bucket, info, request));
    if (!query.has(VersionIds.PARAMETER)) {
      LifecycleHeaders.addExpiration(headers, bucket, info);
    }
    headers.putAll(ResponseHeaders.overrides(query));
    slice.contentRange(info.size()).ifPresent(range -> headers.put("Content-Range", range));
    slice
        .partsCount()
        .ifPresent(count -> headers.put("x-amz-mp-parts-count", Integer.toString(count)));
    if (wantsChecksum(request)) {
      headers.putAll(ChecksumHeaders.headers(slice.checksum()));
    }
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
