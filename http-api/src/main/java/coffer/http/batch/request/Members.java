package coffer.http.batch.request;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import coffer.store.text.XmlElement;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The members of an element that {@link JobSchema} has checked. Values that the schema cannot judge
 * fail with InvalidRequest and the member's name.
 */
record Members(XmlElement element) {
  static final String BUCKET_ARN = "arn:aws:s3:::";

  private static final Pattern ACCOUNT = Pattern.compile("[0-9]{12}");
  private static final Pattern DIRECTORY_ARN =
      Pattern.compile("arn:aws:s3express:[-a-z0-9]+:[0-9]{12}:bucket/(.+)");
  private static final Pattern KEY_ARN =
      Pattern.compile("arn:aws[-a-z0-9]*:kms:[-a-z0-9]+:[0-9]{12}:key/[-a-zA-Z0-9]{1,256}");

  static S3Exception invalid(String message) {
    return new S3Exception(S3Error.InvalidRequest, message);
  }

  boolean has(String name) {
    return element.child(name).isPresent();
  }

  Optional<Members> child(String name) {
    return element.child(name).map(Members::new);
  }

  /** A child that the schema requires. */
  Members get(String name) {
    return child(name).orElseThrow();
  }

  /** The elements of a list; none if it is absent. */
  List<Members> list(String name) {
    return element.child(name).stream()
        .flatMap(list -> list.children().stream())
        .map(Members::new)
        .toList();
  }

  List<String> texts(String name) {
    return list(name).stream().map(member -> member.element().text()).toList();
  }

  Optional<String> text(String name) {
    return element.childText(name);
  }

  /** A text of 1 to so many characters. */
  Optional<String> text(String name, int charsMax) {
    var text = text(name);
    if (text.filter(given -> given.isEmpty() || given.length() > charsMax).isPresent()) {
      throw invalid(name + " must have 1 to " + charsMax + " characters.");
    }
    return text;
  }

  Optional<String> text(String name, Pattern pattern, String what) {
    var text = text(name);
    if (text.filter(pattern.asMatchPredicate().negate()).isPresent()) {
      throw invalid(name + " must be " + what + ".");
    }
    return text;
  }

  Optional<Boolean> flag(String name) {
    return text(name).map(Boolean::valueOf);
  }

  boolean isOn(String name) {
    return flag(name).orElse(false);
  }

  Optional<Instant> time(String name) {
    return text(name)
        .map(
            text ->
                text.indexOf('T') >= 0
                    ? OffsetDateTime.parse(text).toInstant()
                    : LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant());
  }

  Optional<String> account(String name) {
    return text(name, ACCOUNT, "an account ID of 12 digits");
  }

  Optional<String> keyArn(String name) {
    return text(name, KEY_ARN, "the ARN of a KMS key, not its ID or an alias");
  }

  /** The name in the ARN of a general purpose bucket. */
  String bucket(String name) {
    return generalPurpose(name, text(name).orElse(""));
  }

  /** The name in the ARN of a directory bucket; empty if the member has anything else. */
  Optional<String> directoryBucket(String name) {
    return text(name)
        .map(DIRECTORY_ARN::matcher)
        .filter(Matcher::matches)
        .map(arn -> arn.group(1))
        .filter(bucket -> BucketNames.kindOf(bucket) == BucketKind.DIRECTORY);
  }

  static String generalPurpose(String member, String arn) {
    var bucket = arn.startsWith(BUCKET_ARN) ? arn.substring(BUCKET_ARN.length()) : "";
    if (!BucketNames.valid(bucket) || BucketNames.kindOf(bucket) != BucketKind.GENERAL_PURPOSE) {
      throw invalid(member + " must name a general purpose bucket, as in " + BUCKET_ARN + "NAME.");
    }
    return bucket;
  }
}
