package coffer.http.s3.header;

import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.LifecycleConfiguration.Rule;
import coffer.store.object.LifecycleRules;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Uploads.Upload;
import coffer.store.text.PercentCoding;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The response headers with the date on which a lifecycle rule will delete an object or abort an
 * upload. The rule with the earliest date is reported, and the first one if several have the same
 * date. See the AWS pages of PutObject ({@code x-amz-expiration}) and CreateMultipartUpload ({@code
 * x-amz-abort-date}).
 */
public final class LifecycleHeaders {
  static final String EXPIRATION = "x-amz-expiration";
  static final String ABORT_DATE = "x-amz-abort-date";
  static final String ABORT_RULE = "x-amz-abort-rule-id";

  private static final long DAY_MS = Duration.ofDays(1).toMillis();

  private LifecycleHeaders() {}

  /**
   * Adds the expiration of an object's latest version. For directory buckets the value is {@code
   * NotImplemented}, as on AWS.
   */
  public static void addExpiration(Map<String, String> headers, Bucket bucket, ObjectInfo info) {
    if (bucket.kind() == BucketKind.DIRECTORY) {
      headers.put(EXPIRATION, "NotImplemented");
    } else if (bucket.lifecycle().isPresent()) {
      var expiration = expiration(LifecycleRules.of(bucket).matching(info), info);
      if (expiration != null) {
        headers.put(EXPIRATION, expiration);
      }
    }
  }

  /** When the first rule expires the latest version of an object, in a bucket of either kind. */
  public static Optional<Instant> expirationDate(Bucket bucket, ObjectInfo info) {
    return LifecycleRules.of(bucket).matching(info).stream()
        .flatMap(rule -> Stream.ofNullable(expiry(rule, info)))
        .min(Instant::compareTo);
  }

  private static @Nullable String expiration(List<Rule> rules, ObjectInfo info) {
    Rule first = null;
    var earliest = Instant.MAX;
    for (var rule : rules) {
      var date = expiry(rule, info);
      if (date != null && date.isBefore(earliest)) {
        first = rule;
        earliest = date;
      }
    }
    return first == null
        ? null
        : "expiry-date=\"%s\", rule-id=\"%s\""
            .formatted(HttpDates.header(earliest), PercentCoding.encode(first.id(), false));
  }

  private static @Nullable Instant expiry(Rule rule, ObjectInfo info) {

    return rule.expirationDays().isPresent()
        ? after(info.lastModified(), rule.expirationDays().getAsInt())
        : rule.expirationDate().orElse(null);
  }

  /** The headers for an upload in progress; none for directory buckets, as on AWS. */
  public static Map<String, String> ofUpload(Bucket bucket, Upload upload) {
    return bucket.kind() == BucketKind.DIRECTORY || bucket.lifecycle().isEmpty()
        ? Map.of()
        : ofUpload(LifecycleRules.of(bucket).enabled().of(upload.key()), upload);
  }

  private static Map<String, String> ofUpload(List<Rule> rules, Upload upload) {
    Rule first = null;
    for (var rule : rules) {
      if (rule.abortDays().isPresent()
          && (first == null || rule.abortDays().getAsInt() < first.abortDays().getAsInt())) {
        first = rule;
      }
    }
    return first == null
        ? Map.of()
        : Map.of(
            ABORT_DATE,
            HttpDates.header(after(upload.initiated(), first.abortDays().getAsInt())),
            ABORT_RULE,
            EncodedWords.encode(first.id()));
  }

  /** Adds days to a date and rounds up to the next midnight UTC, as S3 does. */
  private static Instant after(Instant since, int days) {
    long moment = since.toEpochMilli() + days * DAY_MS;
    return Instant.ofEpochMilli(-Math.floorDiv(-moment, DAY_MS) * DAY_MS);
  }
}
