package coffer.node.index.outbox;

import coffer.store.bucket.RulesByPrefix;
import coffer.store.event.Event;
import coffer.store.event.NotificationConfiguration;
import coffer.store.event.NotificationRule.Selection;
import java.util.function.BiConsumer;

/** A notification configuration: each rule that matches a change gives its target an event. */
final class NotificationSubscriber implements Subscriber {
  private record Rule(String id, String outbox, Selection selection) {}

  private final RulesByPrefix<Rule> rules;

  NotificationSubscriber(NotificationConfiguration configuration) {
    // An ARN that only a later release knows has no target here, so its events count as dropped.
    var all =
        configuration.rules().stream()
            .map(rule -> new Rule(rule.id(), rule.targetId().orElse("unknown"), rule.selection()))
            .toList();
    rules = new RulesByPrefix<>(all, rule -> rule.selection().prefix());
  }

  @Override
  public void on(Change change, BiConsumer<String, Event> outboxes) {
    for (var rule : rules.of(change.key())) {
      if (rule.selection().matches(change.type(), change.key())) {
        outboxes.accept(rule.outbox(), change.event(rule.id()));
      }
    }
  }
}
