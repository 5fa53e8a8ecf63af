package coffer.node.importer.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.store.event.NotificationConfiguration;
import coffer.store.event.NotificationRule;
import coffer.store.text.XmlElement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests of what an import keeps of MinIO's notification rules. */
final class NotificationRulesTest {
  private static String rule(String kind, String suffix) {
    return """
    <QueueConfiguration><Id></Id><Filter><S3Key><FilterRule><Name>suffix</Name><Value>%s</Value>
    </FilterRule></S3Key></Filter><Event>s3:ObjectCreated:*</Event><Event>s3:ObjectAccessed:*</Event>
    <Queue>arn:minio:sqs::a:%s</Queue></QueueConfiguration>\
    """
        .formatted(suffix, kind);
  }

  private static NotificationConfiguration webhook(String id, String suffix) {
    var filters = List.of(new NotificationRule.Filter("suffix", suffix));
    var arn = "arn:minio:sqs::a:webhook";
    return new NotificationConfiguration(
        List.of(new NotificationRule(id, arn, List.of("s3:ObjectCreated:*"), filters)));
  }

  @Test
  void rulesForWebhooksAreKeptAndTheRestIsReported() {
    var rules = rule("webhook", "*.jpg") + rule("kafka", "") + rule("webhook", "a*b");
    var xml = "<NotificationConfiguration>" + rules + "</NotificationConfiguration>";
    var left = new ArrayList<String>();
    assertEquals(
        webhook("", ".jpg"),
        NotificationRules.of(
            XmlElement.parse(xml.getBytes(UTF_8), "NotificationConfiguration"), left::add));
    assertEquals(
        List.of(
            "rule for arn:minio:sqs::a:webhook: Coffer does not send s3:ObjectAccessed:*",
            "rule for arn:minio:sqs::a:kafka: it is no webhook; create a queue or a webhook, and a"
                + " rule for it",
            "rule for arn:minio:sqs::a:webhook: Coffer's filters have no wildcards"),
        left);
  }

  @Test
  void laterRunKnowsItsOwnRules() {
    assertTrue(NotificationRules.same(webhook("made up", ".jpg"), webhook("", ".jpg")));
    assertFalse(NotificationRules.same(webhook("", ".png"), webhook("", ".jpg")));
  }
}
