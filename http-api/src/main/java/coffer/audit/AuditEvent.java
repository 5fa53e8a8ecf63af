package coffer.audit;

import coffer.policy.Principal;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A record of the audit log with the facts by which CloudTrail finds events.
 *
 * @param account whose event it is; empty for Coffer's own
 * @param second since 1970
 * @param username of a user, a role's session, the subject of an ID token, or {@code root}; empty
 *     for Coffer itself
 * @param record the whole record as JSON
 */
public record AuditEvent(
    String account,
    String id,
    String name,
    boolean readOnly,
    String accessKeyId,
    long second,
    String source,
    String username,
    List<Resource> resources,
    String record) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int TIME_CHARS = "2026-01-01T00:00:00Z".length();

  /** The parameters of IAM that name something, with its type. */
  private static final Map<String, String> IAM_RESOURCES =
      Map.of(
          "userName", "AWS::IAM::User",
          "groupName", "AWS::IAM::Group",
          "roleName", "AWS::IAM::Role",
          "policyArn", "AWS::IAM::Policy",
          "accessKeyId", "AWS::IAM::AccessKey");

  /**
   * What an event is about.
   *
   * @param type for example {@code AWS::S3::Bucket}
   * @param name of a bucket, user, group or role; the ARN of others
   */
  public record Resource(String type, String name) {}

  public AuditEvent {
    resources = List.copyOf(resources);
  }

  /** Reads a record; empty for what is none. */
  static Optional<AuditEvent> parse(byte[] line) {
    try {
      var record = JSON.readTree(line);
      long second = Instant.parse(record.path("eventTime").asText()).getEpochSecond();
      var who = record.path("userIdentity");
      return Optional.of(
          new AuditEvent(
              account(record),
              record.path("eventID").asText(),
              record.path("eventName").asText(),
              record.path("readOnly").asBoolean(),
              who.path("accessKeyId").asText(),
              second,
              record.path("eventSource").asText(),
              username(who),
              resources(record),
              new String(line, StandardCharsets.UTF_8)));
    } catch (IOException | DateTimeException damaged) {
      return Optional.empty();
    }
  }

  private static String username(JsonNode who) {
    var arn = who.path("arn").asText();
    return switch (who.path("type").asText()) {
      case "Root" -> "root";
      case "IAMUser", "WebIdentityUser", "LocalUser" -> who.path("userName").asText();
      case "AssumedRole", "FederatedUser" -> arn.substring(arn.lastIndexOf('/') + 1);
      default -> "";
    };
  }

  private static List<Resource> resources(JsonNode record) {
    var all = new ArrayList<Resource>();
    for (var resource : record.path("resources")) {
      var arn = resource.path("ARN").asText();
      if (!arn.isEmpty()) {
        var type = resource.path("type").asText();
        boolean bucket = type.equals("AWS::S3::Bucket") || type.endsWith("::DirectoryBucket");
        int name = Math.max(arn.lastIndexOf(':'), arn.lastIndexOf('/')) + 1;
        all.add(new Resource(type, bucket ? arn.substring(name) : arn));
      }
    }
    var claimed = record.path("additionalEventData").path("claimedAccessKeyId").asText();
    if (!claimed.isEmpty()) {
      all.add(new Resource("AWS::IAM::AccessKey", claimed));
    }
    if (record.path("eventSource").asText().equals("iam.amazonaws.com")) {
      record
          .path("requestParameters")
          .properties()
          .forEach(
              parameter -> {
                var type = IAM_RESOURCES.get(parameter.getKey());
                if (type != null) {
                  all.add(new Resource(type, parameter.getValue().asText()));
                }
              });
    }
    return all;
  }

  /**
   * The caller's account; that of the bucket if nobody signed the request; empty for Coffer's own.
   */
  private static String account(JsonNode record) {
    var caller = record.path("recipientAccountId").asText();
    return caller.equals(Principal.ANONYMOUS.account())
        ? record.path("resources").path(0).path("accountId").asText(caller)
        : caller;
  }

  /** Reads a time in a record; negative for what is none. */
  static long second(byte[] bytes, int at) {
    if (at + TIME_CHARS > bytes.length) {
      return -1;
    }
    try {
      var text = new String(bytes, at, TIME_CHARS, StandardCharsets.US_ASCII);
      return Instant.parse(text).getEpochSecond();
    } catch (DateTimeException damaged) {
      return -1;
    }
  }
}
