package coffer.node.importer.bucket;

import coffer.store.event.NotificationConfiguration;
import coffer.store.event.NotificationRule;
import coffer.store.event.NotificationRule.Filter;
import coffer.store.event.Webhook;
import coffer.store.text.XmlElement;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The notification rules that can be carried over: those for webhooks. They keep MinIO's ARNs, and
 * with them their meaning.
 */
final class NotificationRules {
  private NotificationRules() {}

  /**
   * @param leftBehind takes a sentence for each part that is left out
   */
  static NotificationConfiguration of(XmlElement source, Consumer<String> leftBehind) {
    source.children().stream()
        .map(XmlElement::name)
        .filter(name -> !name.equals("QueueConfiguration"))
        .distinct()
        .forEach(name -> leftBehind.accept(name + ": events go only to queues and webhooks"));
    return new NotificationConfiguration(
        NotificationConfiguration.of(source).rules().stream()
            .flatMap(
                rule ->
                    carried(rule, why -> leftBehind.accept("rule for " + rule.arn() + ": " + why))
                        .stream())
            .toList());
  }

  private static Optional<NotificationRule> carried(
      NotificationRule rule, Consumer<String> leftBehind) {
    if (Webhook.idOf(rule.arn()).isEmpty()) {
      leftBehind.accept("it is no webhook; create a queue or a webhook, and a rule for it");
      return Optional.empty();
    }
    var filters = rule.filters().stream().map(NotificationRules::withoutIdleWildcard).toList();
    if (filters.stream().anyMatch(filter -> filter.value().contains("*"))) {
      leftBehind.accept("Coffer's filters have no wildcards");
      return Optional.empty();
    }
    var unknown = rule.events().stream().filter(name -> rule.types(name).isEmpty()).toList();
    if (!unknown.isEmpty()) {
      leftBehind.accept("Coffer does not send " + String.join(", ", unknown));
    }
    var events = rule.events().stream().filter(name -> !unknown.contains(name)).toList();
    return events.isEmpty()
        ? Optional.empty()
        : Optional.of(new NotificationRule(rule.id(), rule.arn(), events, filters));
  }

  /** To MinIO, the suffixes {@code *.jpg} and {@code .jpg} are the same. */
  private static Filter withoutIdleWildcard(Filter filter) {
    var idle = filter.name().equalsIgnoreCase("prefix") ? "\\*$" : "^\\*";
    return new Filter(filter.name(), filter.value().replaceFirst(idle, ""));
  }

  /** Whether both have the same rules. Ids do not count, since Coffer makes up missing ones. */
  static boolean same(NotificationConfiguration one, NotificationConfiguration other) {
    return withoutIds(one).equals(withoutIds(other));
  }

  private static List<NotificationRule> withoutIds(NotificationConfiguration configuration) {
    return configuration.rules().stream()
        .map(rule -> new NotificationRule("", rule.arn(), rule.events(), rule.filters()))
        .toList();
  }
}
