package coffer.http.s3.form;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The policy of a browser upload: until when the form is valid, and which values its fields may
 * have. See the AWS page "POST Policy". Names of fields and operators are in any case.
 */
record PostPolicy(Instant expiration, List<Condition> conditions, SizeRange size) {
  private static final int DEPTH_MAX = 8;
  private static final JsonMapper JSON =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNestingDepth(DEPTH_MAX)
                          .maxNumberLength(32)
                          .build())
                  .build())
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          // The example on AWS's page "POST Policy" has one.
          .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  /** Fields that need no condition. */
  private static final Set<String> EXEMPT =
      Set.of("x-amz-signature", "awsaccesskeyid", "signature", "policy", "file");

  /**
   * Prefixes of fields that need no condition. Checksums are among them: they can only make an
   * upload fail.
   */
  private static final List<String> EXEMPT_PREFIXES = List.of("x-ignore-", "x-amz-checksum-");

  PostPolicy {
    conditions = List.copyOf(conditions);
  }

  /**
   * A condition on a field.
   *
   * @param field in lower case
   * @param text as in the policy, for messages
   */
  record Condition(String field, boolean startsWith, String value, String text) {

    /** A list of content types begins with a value if each of them does. */
    private boolean allows(String actual) {
      if (!startsWith) {
        return actual.equals(value);
      }
      return field.equals("content-type") && actual.indexOf(',') >= 0
          ? Arrays.stream(actual.split(",")).allMatch(type -> type.strip().startsWith(value))
          : actual.startsWith(value);
    }
  }

  /** Parses the policy of a form; fails with InvalidPolicyDocument. */
  static PostPolicy parse(String base64) {
    JsonNode root;
    try {
      root = JSON.readTree(Base64.getDecoder().decode(base64));
    } catch (IOException | IllegalArgumentException malformed) {
      throw invalid("Invalid JSON.");
    }
    if (root == null || !root.isObject()) {
      throw invalid("Invalid JSON.");
    }
    for (var name : (Iterable<String>) root::fieldNames) {
      if (!name.equals("expiration") && !name.equals("conditions")) {
        throw invalid("Unexpected: '" + name + "'.");
      }
    }
    var listed = root.path("conditions");
    if (!listed.isArray()) {
      throw invalid("Policy missing conditions.");
    }
    var conditions = new ArrayList<Condition>();
    var size = SizeRange.ANY;
    for (var each : listed) {
      if (isRange(each)) {
        size = size.and(range(each));
      } else {
        conditions.add(condition(each));
      }
    }
    return new PostPolicy(expiration(root.path("expiration")), conditions, size);
  }

  private static Instant expiration(JsonNode text) {
    if (text.isMissingNode()) {
      throw invalid("Policy missing expiration.");
    }
    try {
      return OffsetDateTime.parse(text.asText()).toInstant();
    } catch (DateTimeException malformed) {
      throw invalid("Invalid 'expiration' value: '" + text.asText() + "'.");
    }
  }

  private static boolean isRange(JsonNode condition) {
    return condition.isArray()
        && condition.path(0).asText().equalsIgnoreCase("content-length-range");
  }

  private static SizeRange range(JsonNode condition) {
    if (condition.size() != 3) {
      throw invalid("Invalid content-length-range: wrong number of arguments.");
    }
    return new SizeRange(bytes(condition.get(1)), bytes(condition.get(2)));
  }

  private static long bytes(JsonNode number) {
    try {
      long bytes = Long.parseLong(number.asText());
      if (bytes >= 0) {
        return bytes;
      }
    } catch (NumberFormatException none) {
      // Reported below.
    }
    throw invalid("Invalid content-length-range: '" + number.asText() + "' is no size in bytes.");
  }

  private static Condition condition(JsonNode condition) {
    if (condition.isObject()) {
      if (condition.size() != 1) {
        throw invalid(
            "Invalid Simple-Condition: Simple-Conditions must have exactly one property"
                + " specified.");
      }
      var property = condition.properties().iterator().next();
      return new Condition(
          lower(property.getKey()), false, text(property.getValue()), condition.toString());
    }
    if (!condition.isArray() || condition.size() != 3) {
      throw invalid("Invalid condition: " + condition + ".");
    }
    var operator = lower(condition.get(0).asText());
    var field = text(condition.get(1));
    if (!operator.equals("eq") && !operator.equals("starts-with")) {
      throw invalid("Invalid condition: unknown operation '" + operator + "'.");
    }
    if (!field.startsWith("$")) {
      throw invalid("Invalid condition: '" + field + "' must begin with '$'.");
    }
    return new Condition(
        lower(field.substring(1)),
        operator.equals("starts-with"),
        text(condition.get(2)),
        condition.toString());
  }

  private static String text(JsonNode value) {
    if (!value.isTextual()) {
      throw invalid("Invalid condition: " + value + " must be a string.");
    }
    return value.textValue();
  }

  private static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  /**
   * Checks a form. Fails with AccessDenied if the policy has expired, a condition is not met or a
   * field has no condition.
   *
   * @param bucket the bucket of the request, whatever the form says
   */
  void check(Form form, String bucket, Instant now) {
    if (!now.isBefore(expiration)) {
      throw denied("Policy expired.");
    }
    var covered = new HashSet<String>();
    for (var condition : conditions) {
      var actual =
          switch (condition.field()) {
            case "bucket" -> bucket;
            case "key" -> form.key();
            default -> form.field(condition.field()).orElse(null);
          };
      if (actual == null || !condition.allows(actual)) {
        throw denied("Policy Condition failed: " + condition.text());
      }
      covered.add(condition.field());
    }
    var extra = new ArrayList<String>();
    if (!covered.contains("bucket")) {
      extra.add("bucket");
    }
    for (var name : form.fields().keySet()) {
      if (!covered.contains(name) && !name.equals("bucket") && !isExempt(name)) {
        extra.add(name);
      }
    }
    if (!extra.isEmpty()) {
      throw denied("Extra input fields: " + String.join(", ", extra));
    }
  }

  private static boolean isExempt(String name) {
    return EXEMPT.contains(name) || EXEMPT_PREFIXES.stream().anyMatch(name::startsWith);
  }

  private static S3Exception denied(String reason) {
    return new S3Exception(S3Error.AccessDenied, "Invalid according to Policy: " + reason);
  }

  private static S3Exception invalid(String reason) {
    return new S3Exception(S3Error.InvalidPolicyDocument, "Invalid Policy: " + reason);
  }
}
