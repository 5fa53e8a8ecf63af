package coffer.http.s3.header;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Headers;
import coffer.store.acl.Acl;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.PartKeys;
import coffer.store.lock.ObjectLock;
import coffer.store.object.ImportSource;
import coffer.store.object.Provenance;
import coffer.store.object.TagSet;
import coffer.store.replication.ReplicationState;
import coffer.store.replication.ReplicationStatus;
import coffer.store.replication.Revision;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The selection of request headers that are stored with an object. Only listed headers are stored,
 * and Coffer's internal metadata is kept separately, so that clients cannot modify it by headers.
 * See the AWS page "Working with object metadata".
 */
public final class ObjectHeaders {
  public static final String METADATA_PREFIX = "x-amz-meta-";

  /**
   * Maximum total size in bytes of all user metadata: names without prefix, and values in UTF-8.
   */
  public static final int MAX_METADATA_BYTES = 2048;

  /**
   * Names and values of the system metadata in UTF-8. On AWS, all headers together have no more.
   */
  private static final int SYSTEM_BYTES_MAX = 8192;

  public static final String DEFAULT_CONTENT_TYPE = "binary/octet-stream";

  public static final String WEBSITE_REDIRECT = "x-amz-website-redirect-location";

  /** System metadata that is returned verbatim. */
  static final List<String> SYSTEM =
      List.of("cache-control", "content-disposition", "content-language", "expires");

  private ObjectHeaders() {}

  /**
   * The headers to store with a new object or upload.
   *
   * @throws S3Exception MetadataTooLarge, RequestHeaderSectionTooLarge, InvalidArgument for control
   *     characters, InvalidStorageClass
   */
  public static Map<String, String> ofRequest(Bucket bucket, Headers headers) {
    var kept = new LinkedHashMap<String, String>();
    kept.put(
        "content-type",
        headers
            .first("content-type")
            .filter(type -> !type.isBlank())
            .map(type -> clean("content-type", type))
            .orElse(DEFAULT_CONTENT_TYPE));
    for (var name : SYSTEM) {
      keep(kept, name, String.join(", ", headers.all(name)));
    }
    keep(kept, "content-encoding", contentEncoding(headers.all("content-encoding")));
    keepRedirect(kept, headers);
    // The original of a replica may be older than the limit.
    if (!headers.has(ReplicationStatus.HEADER)) {
      checkSystemSize(kept);
    }
    keepTags(kept, headers);
    StorageClasses.requested(bucket, headers)
        .ifPresent(name -> kept.put(StorageClasses.HEADER, name));
    var metadata = headers.startingWith(METADATA_PREFIX);
    checkSize(metadata);
    metadata.forEach((name, value) -> kept.put(name, EncodedWords.decode(clean(name, value))));
    return kept;
  }

  /**
   * The headers to store with a copy: those of the source, except storage class, redirect, lock and
   * ACL, which come from the request.
   */
  public static Map<String, String> ofCopy(
      Bucket bucket, Map<String, String> source, Headers headers) {
    var kept = new LinkedHashMap<>(source);
    kept.remove(StorageClasses.HEADER);
    kept.remove(WEBSITE_REDIRECT);
    kept.remove(Acl.HEADER);
    kept.remove(Provenance.SOURCE_VERSION);
    kept.remove(ImportSource.HEADER);
    kept.remove(ReplicationState.HEADER);
    kept.remove(Revision.HEADER);
    kept.remove(PartKeys.HEADER);
    kept.keySet().removeIf(name -> name.startsWith(ObjectLock.PREFIX));
    keepRedirect(kept, headers);
    checkSystemSize(Map.of(WEBSITE_REDIRECT, kept.getOrDefault(WEBSITE_REDIRECT, "")));
    StorageClasses.requested(bucket, headers)
        .ifPresent(name -> kept.put(StorageClasses.HEADER, name));
    return kept;
  }

  private static void keepRedirect(Map<String, String> kept, Headers headers) {
    var target = headers.first(WEBSITE_REDIRECT).orElse("");
    if (!target.isEmpty()
        && !target.startsWith("/")
        && !target.startsWith("http://")
        && !target.startsWith("https://")) {
      throw new S3Exception(S3Error.InvalidRedirectLocation);
    }
    keep(kept, WEBSITE_REDIRECT, target);
  }

  private static void checkSystemSize(Map<String, String> system) {
    int size = 0;
    for (var entry : system.entrySet()) {
      size += entry.getKey().length() + entry.getValue().getBytes(StandardCharsets.UTF_8).length;
    }
    if (size > SYSTEM_BYTES_MAX) {
      throw new S3Exception(
          S3Error.RequestHeaderSectionTooLarge,
          "Your system metadata, such as Content-Disposition, exceeds the maximum allowed size.",
          Map.of("MaxSizeAllowed", Integer.toString(SYSTEM_BYTES_MAX)));
    }
  }

  /** Replaces the stored tags by those of the request, in canonical form. */
  public static void keepTags(Map<String, String> kept, Headers headers) {
    kept.remove(TagSet.HEADER);
    headers
        .first(TagSet.HEADER)
        .ifPresent(tags -> keep(kept, TagSet.HEADER, TagSet.ofRequest(tags).header()));
  }

  public static boolean hasMetadata(Headers headers) {
    return !headers.startingWith(METADATA_PREFIX).isEmpty();
  }

  /** Checks that a value has no control characters, which could be used for response splitting. */
  static String clean(String name, String value) {
    for (int at = 0; at < value.length(); at++) {
      char c = value.charAt(at);
      if (c < 0x20 && c != '\t' || c == 0x7F) {
        throw NumberParameters.invalid(name, value, "The value holds control characters.");
      }
    }
    return value;
  }

  /**
   * The content encoding without {@code aws-chunked}, which describes the transfer and not the
   * object.
   */
  public static String contentEncoding(List<String> values) {
    if (values.isEmpty()) {
      return "";
    }
    return Arrays.stream(String.join(", ", values).split(","))
        .filter(coding -> !coding.isBlank() && !coding.strip().equalsIgnoreCase("aws-chunked"))
        .collect(Collectors.joining(","))
        .strip();
  }

  private static void keep(Map<String, String> kept, String name, String value) {
    if (!value.isEmpty()) {
      kept.put(name, clean(name, value));
    }
  }

  /** Fails with MetadataTooLarge for too much user metadata. */
  public static void checkSize(Map<String, String> metadata) {
    var size = 0L;
    for (var entry : metadata.entrySet()) {
      size += entry.getKey().length() - METADATA_PREFIX.length();
      size += entry.getValue().getBytes(StandardCharsets.UTF_8).length;
    }
    if (size > MAX_METADATA_BYTES) {
      throw new S3Exception(
          S3Error.MetadataTooLarge,
          S3Error.MetadataTooLarge.message(),
          Map.of(
              "Size", Long.toString(size), "MaxSizeAllowed", Integer.toString(MAX_METADATA_BYTES)));
    }
  }
}
