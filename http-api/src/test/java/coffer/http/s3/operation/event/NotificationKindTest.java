package coffer.http.s3.operation.event;

import static coffer.http.fakes.Refusals.refusalOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.error.S3Error;
import coffer.http.fakes.Samples;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.event.Event;
import coffer.store.event.EventDocuments;
import coffer.store.event.EventType;
import coffer.store.event.NotificationConfiguration;
import coffer.store.event.NotificationRule;
import coffer.store.event.TargetAccess;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of the validation of notification rules, and of what stored ones select. */
final class NotificationKindTest {
  private static final String HOOK = "arn:coffer:webhook:::a";
  private static final String MINIO = "arn:minio:sqs::a:webhook";
  private static final String CREATED = "s3:ObjectCreated:*";
  private static final Map<String, String> SKIP =
      Map.of("x-amz-skip-destination-validation", "true");

  private final List<String> tested = new ArrayList<>();

  private final class Webhooks implements TargetAccess {
    @Override
    public String kind() {
      return "webhook";
    }

    @Override
    public Optional<String> refusal(String targetId, Bucket bucket) {
      return Optional.of("Not yours.").filter(why -> targetId.equals("webhook/foreign"));
    }

    @Override
    public CompletionStage<Void> test(String targetId, Event event) {
      tested.add(targetId + " " + event.type());
      return targetId.equals("webhook/full")
          ? CompletableFuture.failedStage(new StoreException(Failure.BUSY))
          : CompletableFuture.completedStage(null);
    }
  }

  private static String rule(String arn, String event, String prefix, String suffix) {
    return """
    <QueueConfiguration><Queue>%s</Queue><Event>%s</Event><Filter><S3Key>
    <FilterRule><Name>Prefix</Name><Value>%s</Value></FilterRule>
    <FilterRule><Name>suffix</Name><Value>%s</Value></FilterRule>
    </S3Key></Filter></QueueConfiguration>\
    """
        .formatted(arn, event, prefix, suffix);
  }

  private Bucket put(Map<String, String> headers, String rules) {
    var bucket = Samples.bucket(Samples.GENERAL);
    var body = "<NotificationConfiguration>" + rules + "</NotificationConfiguration>";
    return new NotificationKind(List.of(new Webhooks()), Clock.fixed(Samples.NOW, ZoneOffset.UTC))
        .put(Samples.call(Samples.root(), "PUT", "/general", headers), bucket, body.getBytes(UTF_8))
        .bucket()
        .orElseThrow()
        .apply(bucket)
        .toCompletableFuture()
        .join();
  }

  private List<NotificationRule> stored(String rules) {
    return NotificationConfiguration.of(put(Map.of(), rules)).rules();
  }

  private void assertRefused(S3Error error, String cause, String rules) {
    tested.clear();
    var refused = refusalOf(() -> put(SKIP, rules));
    assertEquals(error, refused.error());
    assertTrue(String.valueOf(refused.getMessage()).contains(cause), refused.getMessage());
  }

  @Test
  void filtersAreEncodedAndFamiliesAreThoseOfAws() {
    var rule = stored(rule(HOOK, CREATED, "a+b%2B%0A&lt;", ".jpg")).getFirst();
    assertFalse(rule.id().isEmpty());
    assertEquals(new NotificationRule.Filter("Prefix", "a+b%2B%0A<"), rule.filters().getFirst());
    assertTrue(rule.selection().matches(EventType.COPY, "a b+\n<ä.jpg"));
    assertFalse(rule.selection().matches(EventType.COPY, "a b+\n<ä.JPG"));
    assertFalse(rule.selection().matches(EventType.COPY, "a+b+\n<ä.jpg"));
    assertFalse(rule.selection().matches(EventType.PUT_TAGS, "a b+\n<ä.jpg"));
  }

  @Test
  void webhookMayBeInAPartitionThatTerraformAccepts() {
    var arn = "arn:aws-coffer:webhook:::a";
    assertEquals(arn, stored(rule(arn, CREATED, "", "")).getFirst().arn());
    assertEquals(List.of("webhook/a TEST"), tested);
  }

  @Test
  void ruleWithAnArnOfMinioMeansWhatItMeansThere() {
    var rules =
        stored(
            rule(MINIO, CREATED, "c++/%", "")
                + rule("arn:minio:sqs::b:webhook", CREATED, "", "")
                + rule(MINIO, "s3:ObjectRemoved:*", "", ""));
    assertTrue(rules.getFirst().selection().matches(EventType.PUT_TAGS, "c++/%"));
    assertTrue(rules.getLast().selection().matches(EventType.EXPIRATION, "key"));
    assertEquals(List.of("webhook/a TEST", "webhook/b TEST"), tested);
    assertRefused(S3Error.InvalidArgument, "ambiguously", rule(MINIO, CREATED, "", "").repeat(2));
  }

  @ParameterizedTest
  @CsvSource({
    "s3:ObjectCreated:Put, '', '', true",
    "s3:ObjectCreated:Put, images/2026, g, true",
    "s3:ObjectCreated:Put, %69m, x.jpg, true",
    "s3:ObjectCreated:Put, logs/, .jpg, false",
    "s3:ObjectCreated:Put, images/, .png, false",
    "s3:ObjectRemoved:*, images/, .jpg, false"
  })
  void rulesMayNotShareAChange(String event, String prefix, String suffix, boolean overlaps) {
    var rules = rule(HOOK, CREATED, "images/", ".jpg") + rule(HOOK + "b", event, prefix, suffix);
    if (overlaps) {
      assertRefused(S3Error.InvalidArgument, "ambiguously defined", rules);
    } else {
      assertEquals(2, stored(rules).size());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "arn:coffer:webhook:::foreign, s3:ObjectCreated:*, '', Not yours",
    "arn:coffer:site:::a, s3:ObjectCreated:*, '', not well formed",
    "arn:coffer:webhook:::a#lane, s3:ObjectCreated:*, '', not well formed",
    "arn:aws:sqs:eu-west-1:000000000000:a, s3:ObjectCreated:*, '', region",
    "arn:coffer:webhook:::a, s3:ObjectAccessed:*, '', Reads cause no events",
    "arn:coffer:webhook:::a, s3:TestEvent, '', not supported",
    "arn:coffer:webhook:::a, s3:*, '', not supported",
    "arn:coffer:webhook:::a, s3:ObjectCreated:*, a*, wildcards",
    "arn:coffer:webhook:::a, s3:ObjectCreated:*, 100%, URL-encoded"
  })
  void ruleThatCannotBeKeptIsRefused(String arn, String event, String prefix, String cause) {
    assertRefused(S3Error.InvalidArgument, cause, rule(arn, event, prefix, ""));
  }

  @Test
  void malformedRulesAndOtherServicesAreRefused() {
    var rule = rule(HOOK, CREATED, "", "");
    assertRefused(S3Error.InvalidArgument, "one prefix", rule.replace("suffix", "prefix"));
    assertRefused(S3Error.InvalidArgument, "either prefix", rule.replace("suffix", "infix"));
    assertRefused(S3Error.InvalidArgument, "1024", rule(HOOK, CREATED, "ä".repeat(513), ""));
    assertRefused(
        S3Error.InvalidArgument, "unique", rule.replace("<Queue>", "<Id>a</Id><Queue>").repeat(2));
    assertRefused(S3Error.MalformedXML, "Fitler", rule.replace("Filter>", "Fitler>"));
    assertRefused(S3Error.NotImplemented, "SNS", rule.replace("Queue", "Topic"));
    assertRefused(S3Error.NotImplemented, "EventBridge", "<EventBridgeConfiguration/>");
  }

  @Test
  void failedTestRejectsTheRulesUnlessItIsSkipped() {
    var rule = rule("arn:coffer:webhook:::full", CREATED, "", "");
    assertTrue(put(SKIP, rule).document(EventDocuments.NOTIFICATION).isPresent());
    assertEquals(List.of(), tested);
    assertEquals(S3Error.SlowDown, refusalOf(() -> stored(rule)).error());
  }

  @Test
  void emptyConfigurationLeavesNoDocument() {
    assertFalse(EventDocuments.any(put(Map.of(), "")));
  }
}
