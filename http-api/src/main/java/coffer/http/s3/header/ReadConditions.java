package coffer.http.s3.header;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Headers;
import coffer.store.object.ObjectInfo;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The conditional headers of a read, evaluated in the order of RFC 9110, section 13.2.2: {@code
 * If-Match} takes precedence over {@code If-Unmodified-Since}, and {@code If-None-Match} over
 * {@code If-Modified-Since}. Dates are compared with a resolution of one second. Invalid dates are
 * ignored (section 13.1.3), and so is an {@code If-Modified-Since} in the future, as in S3.
 *
 * @param ifMatch header values; empty for none
 * @param ifNoneMatch header values; empty for none
 */
public record ReadConditions(
    List<String> ifMatch,
    List<String> ifNoneMatch,
    Optional<Instant> ifModifiedSince,
    Optional<Instant> ifUnmodifiedSince) {

  /** The result of the evaluation. */
  public enum Outcome {
    PROCEED,
    NOT_MODIFIED,
    FAILED
  }

  /** The condition that failed, with the name of its header. */
  private enum Condition {
    IF_MATCH("If-Match"),
    IF_NONE_MATCH("If-None-Match"),
    IF_MODIFIED_SINCE("If-Modified-Since"),
    IF_UNMODIFIED_SINCE("If-Unmodified-Since");

    private final String header;

    Condition(String header) {
      this.header = header;
    }
  }

  private static final String COPY_SOURCE = "x-amz-copy-source-";

  /** The conditions of GET and HEAD. */
  public static ReadConditions ofRead(Headers headers, Clock clock) {
    return of(headers, "", clock);
  }

  /** The conditions on the source of CopyObject and UploadPartCopy. */
  public static ReadConditions ofCopySource(Headers headers, Clock clock) {
    return of(headers, COPY_SOURCE, clock);
  }

  private static ReadConditions of(Headers headers, String prefix, Clock clock) {
    return new ReadConditions(
        headers.all(prefix + "if-match"),
        headers.all(prefix + "if-none-match"),
        headers
            .first(prefix + "if-modified-since")
            .flatMap(HttpDates::parse)
            .filter(time -> !time.isAfter(clock.instant())),
        headers.first(prefix + "if-unmodified-since").flatMap(HttpDates::parse));
  }

  public Outcome evaluate(ObjectInfo info) {
    var failed = failed(info);
    if (failed == null) {
      return Outcome.PROCEED;
    }
    return switch (failed) {
      case IF_MATCH, IF_UNMODIFIED_SINCE -> Outcome.FAILED;
      case IF_NONE_MATCH, IF_MODIFIED_SINCE -> Outcome.NOT_MODIFIED;
    };
  }

  private @Nullable Condition failed(ObjectInfo info) {
    var modified = HttpDates.seconds(info.lastModified());
    if (!ifMatch.isEmpty()) {
      if (!EntityTags.anyMatches(ifMatch, info.etag())) {
        return Condition.IF_MATCH;
      }
    } else if (ifUnmodifiedSince.isPresent() && modified.isAfter(ifUnmodifiedSince.get())) {
      return Condition.IF_UNMODIFIED_SINCE;
    }
    if (!ifNoneMatch.isEmpty()) {
      return EntityTags.anyMatches(ifNoneMatch, info.etag()) ? Condition.IF_NONE_MATCH : null;
    }
    return ifModifiedSince.isPresent() && !modified.isAfter(ifModifiedSince.get())
        ? Condition.IF_MODIFIED_SINCE
        : null;
  }

  /** The error for a read whose outcome is FAILED. */
  public S3Exception refusal(ObjectInfo info) {
    return refusal("", failed(info));
  }

  /**
   * Checks the conditions of a copy. Every unmet condition is a PreconditionFailed, because copies
   * have no status 304.
   */
  public void require(ObjectInfo info) {
    var failed = failed(info);
    if (failed != null) {
      throw refusal(COPY_SOURCE, failed);
    }
  }

  private static S3Exception refusal(String prefix, @Nullable Condition failed) {
    return new S3Exception(
        S3Error.PreconditionFailed,
        S3Error.PreconditionFailed.message(),
        failed == null ? Map.of() : Map.of("Condition", prefix + failed.header));
  }
}
