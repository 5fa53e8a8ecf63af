package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.FilterRule;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;

/** How a person makes a bucket send events. */
record NotificationSteps(ConsoleBrowser browser, S3Client s3, String bucket) {
  private static final String TITLE = "Event notifications";
  private static final String TARGET = "ARN of a queue or webhook";
  private static final String PREFIX = "<b> ä+*/";

  void addAndRemoveRule() throws IOException {
    var panels = new Panels(browser);
    s3.createBucket(request -> request.bucket(bucket));
    var arn = createQueue();
    browser.open("buckets/" + bucket + "?tab=properties");
    browser.click("Edit " + TITLE);
    browser.click("Add rule");
    browser.field("Target").selectOption("Other…");
    browser.field(TARGET).fill(arn + "-absent");
    browser.click("Save changes");
    panels.see(TITLE, "Unable to validate");
    // The browser has reported the 400.
    browser.complaints();

    browser.field("Target").selectOption("Queue " + bucket);
    browser.field("Prefix").fill(PREFIX);
    browser.field("Deleted").check();
    panels.inspect("notifications");
    panels.save(TITLE, PREFIX);
    var rule = rules().getFirst();
    assertEquals(List.of("s3:ObjectCreated:*", "s3:ObjectRemoved:*"), rule.eventsAsStrings());
    assertEquals(arn, rule.queueArn());
    assertEquals("%3Cb%3E+%C3%A4%2B%2A/", prefixOf(rule));
    keepOtherEncoding(rule);

    browser.click("Edit " + TITLE);
    browser.click("Remove rule");
    panels.save(TITLE, "No rules");
    assertEquals(List.of(), rules());
  }

  /** A rule that another client wrote opens in the form, and is saved as it was. */
  private void keepOtherEncoding(QueueConfiguration rule) {
    var filter = FilterRule.builder().name("prefix").value("a%20b%2F").build();
    var other = rule.toBuilder().filter(of -> of.key(key -> key.filterRules(filter))).build();
    s3.putBucketNotificationConfiguration(
        put -> put.bucket(bucket).notificationConfiguration(all -> all.queueConfigurations(other)));
    browser.page().reload();
    browser.click("Edit " + TITLE);
    assertEquals("a b/", browser.field("Prefix").inputValue());
    assertEquals(rule.queueArn(), browser.field("Target").inputValue());
    new Panels(browser).save(TITLE, "a b/");
    assertEquals(filter.value(), prefixOf(rules().getFirst()));
  }

  private static String prefixOf(QueueConfiguration rule) {
    return rule.filter().key().filterRules().getFirst().value();
  }

  private String createQueue() {
    browser
        .page()
        .evaluate(
            """
            async ([accessKeyId, secretAccessKey, name]) => {
              const {perform} = await import('/-/console/api/request.js');
              const headers = {'content-type': 'application/x-www-form-urlencoded'};
              const body = `Action=CreateQueue&Version=2012-11-05&QueueName=${name}`;
              await perform({service: 'sqs', method: 'POST', headers, body}, {accessKeyId, secretAccessKey});
            }
            """,
            List.of(ConsoleNode.ACCESS_KEY, ConsoleNode.SECRET, bucket));
    return "arn:aws:sqs:us-east-1:000000000000:" + bucket;
  }

  private List<QueueConfiguration> rules() {
    return s3.getBucketNotificationConfiguration(request -> request.bucket(bucket))
        .queueConfigurations();
  }
}
