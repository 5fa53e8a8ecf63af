package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;

/** How a person makes a bucket send events. */
record NotificationSteps(ConsoleBrowser browser, S3Client s3, String bucket) {
  private static final String TITLE = "Event notifications";
  private static final String TARGET = "ARN of a queue or webhook";

  void addAndRemoveRule() throws IOException {
    var panels = new Panels(browser);
    s3.createBucket(request -> request.bucket(bucket));
    var arn = createQueue();
    browser.open("buckets/" + bucket + "?tab=properties");
    browser.click("Edit " + TITLE);
    browser.click("Add rule");
    browser.field(TARGET).fill(arn + "-absent");
    browser.click("Save changes");
    panels.see(TITLE, "Unable to validate");
    // The browser has reported the 400.
    browser.complaints();

    browser.field(TARGET).fill(arn);
    browser.field("Prefix, URL-encoded").fill("<b>/");
    browser.field("Deleted").check();
    panels.inspect("notifications");
    panels.save(TITLE, "<b>/");
    var rule = rules().getFirst();
    assertEquals(List.of("s3:ObjectCreated:*", "s3:ObjectRemoved:*"), rule.eventsAsStrings());
    assertEquals("<b>/", rule.filter().key().filterRules().getFirst().value());

    browser.click("Edit " + TITLE);
    browser.click("Remove rule");
    panels.save(TITLE, "No rules");
    assertEquals(List.of(), rules());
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
