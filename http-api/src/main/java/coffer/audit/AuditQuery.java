package coffer.audit;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A question to the audit log: the newest events that have all these attributes.
 *
 * @param accounts whose events may be found; an empty one for Coffer's own
 * @param first second since 1970, as {@code last}
 * @param max number of events
 */
public record AuditQuery(
    Set<String> accounts, List<Attribute> attributes, long first, long last, int max) {

  /** An attribute of CloudTrail's LookupEvents. */
  public record Attribute(AttributeKey key, String value) {}

  /** The attributes, as CloudTrail names them. */
  public enum AttributeKey {
    EventId,
    EventName,
    ReadOnly,
    Username,
    ResourceType,
    ResourceName,
    EventSource,
    AccessKeyId
  }

  public AuditQuery {
    accounts = Set.copyOf(accounts);
    attributes = List.copyOf(attributes);
  }

  boolean matches(AuditEvent event) {
    return event.second() >= first
        && event.second() <= last
        && attributes.stream().allMatch(attribute -> has(event, attribute))
        && accounts.contains(event.account());
  }

  private static boolean has(AuditEvent event, Attribute attribute) {
    var value = attribute.value();
    return switch (attribute.key()) {
      case EventId -> event.id().equals(value);
      case EventName -> event.name().equals(value);
      case ReadOnly -> String.valueOf(event.readOnly()).equals(value.toLowerCase(Locale.ROOT));
      case Username -> event.username().equals(value);
      case ResourceType -> event.resources().stream().anyMatch(one -> one.type().equals(value));
      case ResourceName -> event.resources().stream().anyMatch(one -> one.name().equals(value));
      case EventSource -> event.source().equals(value);
      case AccessKeyId -> event.accessKeyId().equals(value);
    };
  }

  /**
   * The texts that a matching record contains as they are, by which most others are left out
   * without parsing them.
   */
  List<byte[]> needles() {
    return attributes.stream()
        .filter(one -> one.key() != AttributeKey.ReadOnly && one.key() != AttributeKey.ResourceType)
        .map(Attribute::value)
        .filter(value -> value.chars().allMatch(c -> c > ' ' && c < 127 && c != '"' && c != '\\'))
        .map(value -> value.getBytes(StandardCharsets.US_ASCII))
        .toList();
  }

  /** Whether a line contains a text that is not empty. */
  static boolean contains(byte[] line, byte[] needle) {
    for (int at = 0; at + needle.length <= line.length; at++) {
      if (line[at] == needle[0]
          && Arrays.equals(line, at, at + needle.length, needle, 0, needle.length)) {
        return true;
      }
    }
    return false;
  }
}
