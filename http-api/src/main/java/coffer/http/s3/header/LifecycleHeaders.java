package coffer.http.s3.header;

import coffer.http.s3.configuration.RuleParsing;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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

  private final BucketKind kind;

  /** Only those of the key, since an upload keeps them for as long as it takes. */
  private final List<Rule> rules;

  private LifecycleHeaders(BucketKind kind, List<Rule> rules) {
    this.kind = kind;
    this.rules = rules;
  }

  /** The headers for a key. Can fail with SlowDown, so a write gets them before it begins. */
  public static CompletionStage<LifecycleHeaders> of(Bucket bucket, String key) {
    if (bucket.kind() == BucketKind.DIRECTORY || bucket.lifecycle().isEmpty()) {
      return CompletableFuture.completedFuture(new LifecycleHeaders(bucket.kind(), List.of()));
    }
    return RuleParsing.OF_NODE
        .of(LifecycleRules.STORED, bucket)
        .thenApply(all -> new LifecycleHeaders(bucket.kind(), all.orElseThrow().enabled().of(key)));
  }

  /**
   * Adds the expiration of an object's latest version. For directory buckets the value is {@code
   * NotImplemented}, as on AWS.
   */
  public void addExpiration(Map<String, String> headers, ObjectInfo info) {
    if (kind == BucketKind.DIRECTORY) {
      headers.put(EXPIRATION, "NotImplemented");
    } else if (!rules.isEmpty()) {
      var expiration = expiration(LifecycleRules.matching(rules, info), info);
      if (expiration != null) {
        headers.put(EXPIRATION, expiration);
      }
    }
  }

  /** When the first rule expires the latest version of an object, in a bucket of either kind. */
  public static Optional<Instant> expirationDate(LifecycleRules rules, ObjectInfo info) {
    return rules.matching(info).stream()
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
  public Map<String, String> ofUpload(Upload upload) {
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
