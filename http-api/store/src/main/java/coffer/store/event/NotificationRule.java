package coffer.store.event;

import coffer.store.text.PercentCoding;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A {@code QueueConfiguration} as it was put. One that names its target by an ARN of MinIO means
 * what it means there: filters are literal, and families of events are MinIO's.
 *
 * @param filters at most one of each kind
 */
public record NotificationRule(String id, String arn, List<String> events, List<Filter> filters) {
  private static final Pattern QUEUE = Pattern.compile("arn:aws:sqs:([^:]*):(\\d{12}):([\\w.-]+)");

  /**
   * A {@code FilterRule}.
   *
   * @param name {@code prefix} or {@code suffix}, in any case
   */
  public record Filter(String name, String value) {}

  /** The changes that a rule or a listener asks for. */
  public record Selection(Set<EventType> types, String prefix, String suffix) {
    public boolean matches(EventType type, String key) {
      return types.contains(type) && key.startsWith(prefix) && key.endsWith(suffix);
    }

    /** Whether some change matches both. */
    public boolean overlaps(Selection other) {
      return !Collections.disjoint(types, other.types)
          && (prefix.startsWith(other.prefix) || other.prefix.startsWith(prefix))
          && (suffix.endsWith(other.suffix) || other.suffix.endsWith(suffix));
    }
  }

  public NotificationRule {
    events = List.copyOf(events);
    filters = List.copyOf(filters);
  }

  public boolean isOfMinio() {
    return arn.startsWith("arn:minio:");
  }

  /** Empty if the ARN names neither a queue nor a webhook. */
  public Optional<String> targetId() {
    var queue = QUEUE.matcher(arn);
    return queue.matches()
        ? Optional.of("queue/" + queue.group(2) + "/" + queue.group(3))
        : Webhook.idOf(arn);
  }

  /** The region in the ARN of a queue; webhooks have none. */
  public Optional<String> region() {
    var queue = QUEUE.matcher(arn);
    return queue.matches() ? Optional.of(queue.group(1)) : Optional.empty();
  }

  /** The events that a name selects in this rule's dialect. */
  public Set<EventType> types(String name) {
    return isOfMinio() ? EventNames.inMinio(name) : EventNames.inRule(name);
  }

  /** The text that a filter stands for; empty if it is not encoded well. */
  public Optional<String> decoded(Filter filter) {
    return isOfMinio() ? Optional.of(filter.value()) : PercentCoding.decode(filter.value(), true);
  }

  public Selection selection() {
    var types = EnumSet.noneOf(EventType.class);
    events.forEach(name -> types.addAll(types(name)));
    return new Selection(types, affix("prefix"), affix("suffix"));
  }

  private String affix(String name) {
    return filters.stream()
        .filter(filter -> filter.name().equalsIgnoreCase(name))
        .findFirst()
        .map(filter -> decoded(filter).orElse(filter.value()))
        .orElse("");
  }
}
