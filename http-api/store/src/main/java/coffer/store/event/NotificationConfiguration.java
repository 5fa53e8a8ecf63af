package coffer.store.event;

import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketDocument;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The rules by which a bucket sends events. See the AWS page "Amazon S3 Event Notifications". */
public record NotificationConfiguration(List<NotificationRule> rules) {
  private static final String ROOT = "NotificationConfiguration";
  private static final BucketDocument<NotificationConfiguration> STORED =
      new BucketDocument<>(
          bucket -> bucket.document(EventDocuments.NOTIFICATION),
          xml -> of(XmlElement.parse(xml.getBytes(StandardCharsets.UTF_8), ROOT)));

  public NotificationConfiguration {
    rules = List.copyOf(rules);
  }

  /** The stored configuration; without one it has no rules. */
  public static NotificationConfiguration of(Bucket bucket) {
    return STORED.parse(bucket).orElseGet(() -> new NotificationConfiguration(List.of()));
  }

  /** Reads the rules of a document, and judges nothing. A rule without an id has an empty one. */
  public static NotificationConfiguration of(XmlElement document) {
    return new NotificationConfiguration(
        document.children("QueueConfiguration").stream()
            .map(NotificationConfiguration::rule)
            .toList());
  }

  private static NotificationRule rule(XmlElement rule) {
    var filters =
        rule.child("Filter").flatMap(filter -> filter.child("S3Key")).stream()
            .flatMap(key -> key.children("FilterRule").stream())
            .map(of -> new NotificationRule.Filter(text(of, "Name").strip(), text(of, "Value")))
            .toList();
    var events = rule.children("Event").stream().map(event -> event.text().strip()).toList();
    return new NotificationRule(text(rule, "Id"), text(rule, "Queue").strip(), events, filters);
  }

  private static String text(XmlElement parent, String name) {
    return parent.childText(name).orElse("");
  }

  /** The document that is stored, and that GET returns. */
  public byte[] xml() {
    var xml = XmlWriter.document(ROOT);
    for (var rule : rules) {
      xml.open("QueueConfiguration").text("Id", rule.id()).text("Queue", rule.arn());
      rule.events().forEach(event -> xml.text("Event", event));
      if (!rule.filters().isEmpty()) {
        xml.open("Filter").open("S3Key");
        for (var filter : rule.filters()) {
          xml.open("FilterRule").text("Name", filter.name()).text("Value", filter.value()).close();
        }
        xml.close().close();
      }
      xml.close();
    }
    return xml.bytes();
  }
}
