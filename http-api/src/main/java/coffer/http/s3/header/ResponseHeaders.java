package coffer.http.s3.header;

import coffer.http.auth.Caller;
import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.wire.Headers;
import coffer.http.wire.Query;
import coffer.store.acl.Acl;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.PartKeys;
import coffer.store.lock.ObjectLock;
import coffer.store.object.ImportSource;
import coffer.store.object.ObjectInfo;
import coffer.store.object.TagSet;
import coffer.store.replication.ReplicationState;
import coffer.store.replication.ReplicationStatus;
import coffer.store.replication.Revision;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The response headers of GET and HEAD. */
public final class ResponseHeaders {
  /** The header with the number of an object's tags. */
  public static final String TAG_COUNT = "x-amz-tagging-count";

  /** The headers that {@code response-*} query parameters replace. */
  private static final Map<String, String> WIRE_NAMES =
      Map.of(
          "content-type", "Content-Type",
          "content-language", "Content-Language",
          "expires", "Expires",
          "cache-control", "Cache-Control",
          "content-disposition", "Content-Disposition",
          "content-encoding", "Content-Encoding");

  private ResponseHeaders() {}

  /** The headers of a successful response, without those that need permissions of their own. */
  public static Map<String, String> of(Bucket bucket, ObjectInfo info, Headers request) {
    var headers = validators(info);
    headers.put("Accept-Ranges", "bytes");
    info.headers()
        .forEach(
            (name, value) -> {
              if (!name.equals(StorageClasses.HEADER)
                  && !name.equals(TagSet.HEADER)
                  && !name.equals(Acl.HEADER)
                  && !name.equals(ReplicationState.HEADER)
                  && !name.equals(Revision.HEADER)
                  && !name.equals(PartKeys.HEADER)
                  && !name.equals(ImportSource.HEADER)
                  && !name.startsWith(ObjectLock.PREFIX)) {
                headers.put(WIRE_NAMES.getOrDefault(name, name), encoded(name, value));
              }
            });
    headers.putIfAbsent("Content-Type", ObjectHeaders.DEFAULT_CONTENT_TYPE);
    StorageClasses.header(bucket, info.headers())
        .ifPresent(name -> headers.put(StorageClasses.HEADER, name));
    if (info.headers().containsKey(TagSet.HEADER)) {
      headers.put(TAG_COUNT, Integer.toString(TagSet.of(info).tags().size()));
    }
    if (info.headers().containsKey(ReplicationState.HEADER)) {
      ReplicationState.of(info)
          .status()
          .ifPresent(status -> headers.put(ReplicationStatus.HEADER, status.name()));
    }
    headers.putAll(VersionIds.ofRead(bucket, info));
    headers.putAll(EncryptionDecider.describe(info.encryption(), request));
    return headers;
  }

  /** The headers of a 304 response: those relevant to caches (RFC 9110, section 15.4.5). */
  public static Map<String, String> ofNotModified(Bucket bucket, ObjectInfo info) {
    var headers = validators(info);
    for (var name : List.of("cache-control", "expires")) {
      var value = info.headers().get(name);
      if (value != null) {
        headers.put(WIRE_NAMES.getOrDefault(name, name), value);
      }
    }
    headers.putAll(VersionIds.ofRead(bucket, info));
    return headers;
  }

  private static Map<String, String> validators(ObjectInfo info) {
    var headers = new LinkedHashMap<String, String>();
    headers.put("Last-Modified", HttpDates.header(info.lastModified()));
    headers.put("ETag", EntityTags.quoted(info.etag()));
    return headers;
  }

  /** Fails with InvalidRequest if an unsigned request overrides response headers. */
  public static void requireSigned(S3Call call) {
    if (call.caller() instanceof Caller.Anonymous && !overrides(call.request().query()).isEmpty()) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          "Request specific response headers cannot be used for anonymous GET requests.");
    }
  }

  /**
   * The response headers set by query parameters such as {@code response-content-type}, which are
   * covered by the signature. Fails with InvalidArgument for control characters.
   */
  public static Map<String, String> overrides(Query query) {
    var headers = new LinkedHashMap<String, String>();
    WIRE_NAMES.forEach(
        (name, wireName) -> {
          var parameter = "response-" + name;
          query
              .first(parameter)
              .filter(value -> !value.isEmpty())
              .ifPresent(value -> headers.put(wireName, ObjectHeaders.clean(parameter, value)));
        });
    return headers;
  }

  /**
   * Encodes user metadata. System metadata, such as a file name, is sent verbatim, as S3 does for
   * browsers.
   */
  private static String encoded(String name, String value) {
    return name.startsWith("x-amz-") ? EncodedWords.encode(value) : value;
  }
}
