package coffer.http.s3.header;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Headers;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.object.WriteCondition;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Parser of the conditional headers of changes. Unlike those of reads, invalid conditions are
 * rejected, because ignoring them could destroy an object.
 */
public final class WriteConditions {
  private WriteConditions() {}

  /**
   * The conditions of PutObject, CopyObject and CompleteMultipartUpload: {@code If-Match} and
   * {@code If-None-Match}.
   */
  public static WriteCondition ofPut(Headers headers) {
    var ifMatch = headers.first("if-match").map(EntityTags::bare);
    var ifNoneMatch = headers.first("if-none-match").map(EntityTags::bare);
    if (ifMatch.isPresent() && ifNoneMatch.isPresent()) {
      throw refusal(
          "If-Match,If-None-Match", "Multiple conditional request headers present in the request");
    }
    if (ifMatch.filter("*"::equals).isPresent()) {
      throw refusal(
          "If-Match", "We don't accept the provided value of If-Match header for this API");
    }
    if (ifNoneMatch.isPresent() && !ifNoneMatch.get().equals("*")) {
      throw refusal(
          "If-None-Match",
          "We don't accept the provided value of If-None-Match header for this API");
    }
    return condition(
        ifMatch,
        ifNoneMatch.isPresent(),
        OptionalLong.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static S3Exception refusal(String header, String more) {
    return new S3Exception(
        S3Error.NotImplemented,
        S3Error.NotImplemented.message(),
        Map.of("Header", header, "additionalMessage", more));
  }

  /** The conditions of DeleteObject; size and time only for directory buckets. */
  public static WriteCondition ofDelete(Bucket bucket, Headers headers) {
    return ofDelete(
        bucket,
        headers.first("if-match"),
        headers.first("x-amz-if-match-last-modified-time"),
        headers.first("x-amz-if-match-size"));
  }

  /** The conditions of an entry of DeleteObjects. */
  public static WriteCondition ofDelete(
      Bucket bucket,
      Optional<String> etag,
      Optional<String> lastModifiedTime,
      Optional<String> size) {
    if (bucket.kind() == BucketKind.GENERAL_PURPOSE
        && (lastModifiedTime.isPresent() || size.isPresent())) {
      throw new S3Exception(
          S3Error.NotImplemented,
          "This bucket does not support deletes conditioned on size or modification time.");
    }
    return condition(
        etag.map(EntityTags::bare),
        false,
        size.map(text -> OptionalLong.of(size(text))).orElse(OptionalLong.empty()),
        lastModifiedTime.map(text -> time("x-amz-if-match-last-modified-time", text)),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /**
   * The condition of AbortMultipartUpload on the initiation time of the upload, for directory
   * buckets only.
   */
  public static Optional<Instant> ofAbort(Bucket bucket, Headers headers) {
    var name = "x-amz-if-match-initiated-time";
    var given = headers.first(name);
    if (given.isPresent() && bucket.kind() == BucketKind.GENERAL_PURPOSE) {
      throw new S3Exception(
          S3Error.NotImplemented,
          "This bucket does not support aborting uploads conditioned on when they began.");
    }
    return given.map(text -> time(name, text));
  }

  /** The conditions on the destination of RenameObject. */
  public static WriteCondition ofRenameDestination(Headers headers) {
    return ofRename(headers, "");
  }

  /** The conditions on the source of RenameObject. */
  public static WriteCondition ofRenameSource(Headers headers) {
    return ofRename(headers, "x-amz-rename-source-");
  }

  private static WriteCondition ofRename(Headers headers, String prefix) {
    var ifNoneMatch = headers.first(prefix + "if-none-match").map(EntityTags::bare);
    var modified = prefix + "if-modified-since";
    var unmodified = prefix + "if-unmodified-since";
    return condition(
        headers.first(prefix + "if-match").map(EntityTags::bare),
        prefix.isEmpty() && ifNoneMatch.filter("*"::equals).isPresent(),
        OptionalLong.empty(),
        Optional.empty(),
        prefix.isEmpty() ? ifNoneMatch.filter(etag -> !etag.equals("*")) : ifNoneMatch,
        headers.first(modified).map(text -> time(modified, text)),
        headers.first(unmodified).map(text -> time(unmodified, text)));
  }

  private static WriteCondition condition(
      Optional<String> ifMatch,
      boolean ifNoneMatchAny,
      OptionalLong ifSize,
      Optional<Instant> ifLastModified,
      Optional<String> ifNoneMatch,
      Optional<Instant> ifModifiedSince,
      Optional<Instant> ifUnmodifiedSince) {
    var condition =
        new WriteCondition(
            ifMatch,
            ifNoneMatchAny,
            ifSize,
            ifLastModified,
            ifNoneMatch,
            ifModifiedSince,
            ifUnmodifiedSince);
    return condition.equals(WriteCondition.NONE) ? WriteCondition.NONE : condition;
  }

  private static long size(String text) {
    return NumberParameters.atLeastZero("x-amz-if-match-size", text);
  }

  private static Instant time(String name, String text) {
    return HttpDates.parse(text)
        .map(HttpDates::seconds)
        .orElseThrow(
            () -> NumberParameters.invalid(name, text, "The time is not a valid HTTP date."));
  }
}
