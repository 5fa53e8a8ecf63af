package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.client.S3Access;
import coffer.node.client.SignedClient;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** What a person does with the replication rules of a bucket. */
record ReplicationSteps(ConsoleBrowser browser, S3Client s3, URI endpoint) {
  private static final String BUCKET = "replicated";

  void addAndRemoveRule() throws IOException {
    s3.createBucket(bucket -> bucket.bucket(BUCKET).objectLockEnabledForBucket(true));
    browser.open("buckets/" + BUCKET + "?tab=properties");
    browser.click("Edit Replication");
    browser.click("Add rule");
    browser.see("There is no site yet.");
    browser.field("Name of the site").fill("north");
    browser.field("Bucket at that site").fill("copy");
    browser.field("Prefix").fill("<b>&");
    assertEquals(List.of(), browser.barriers());
    browser.click("Save changes");
    browser.see("There is no site north");
    addSite();
    browser.click("Add rule");
    browser.field("Site").selectOption("north");
    browser.field("Bucket at that site").last().fill("copy");
    browser.field("Prefix").last().fill("<b>&");
    browser.button("Remove rule").first().click();
    browser.picture("replication-rule");
    browser.click("Save changes");
    browser.see("to copy at north, without delete markers");
    leaveOutAVersion();
    browser.open("buckets");
    browser.heading("Buckets").waitFor();
    browser.open("buckets/" + BUCKET + "?tab=properties");
    browser.see("1 not sent: under SSE-KMS");
    browser.button("Edit Replication").scrollIntoViewIfNeeded();
    browser.picture("replication");
    var stored = s3.getBucketReplication(get -> get.bucket(BUCKET)).replicationConfiguration();
    assertEquals("<b>&", stored.rules().getFirst().filter().prefix());
    browser.click("Edit Replication");
    browser.click("Remove rule");
    browser.click("Save changes");
    browser.button("Edit Replication").waitFor();
    assertThrows(S3Exception.class, () -> s3.getBucketReplication(get -> get.bucket(BUCKET)));
  }

  private void leaveOutAVersion() {
    s3.putObject(
        put -> put.bucket(BUCKET).key("<b>&").serverSideEncryption("aws:kms"), RequestBody.empty());
    long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
    try (var client = client()) {
      while (System.nanoTime() < deadline
          && !client
              .send("GET", "/" + BUCKET, Map.of("replication-status", ""))
              .text()
              .contains("<Waiting>0<")) {
        LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
      }
    }
  }

  private SignedClient client() {
    var variables =
        Map.of(
            "AWS_ENDPOINT_URL", endpoint.toString(),
            "AWS_ACCESS_KEY_ID", ConsoleNode.ACCESS_KEY,
            "AWS_SECRET_ACCESS_KEY", ConsoleNode.SECRET);
    return SignedClient.of(S3Access.of(variables));
  }

  private void addSite() {
    try (var client = client()) {
      client.query(
          "iam",
          "CreateTarget",
          Map.of(
              "Kind", "site",
              "Name", "north",
              "Endpoint", endpoint.toString(),
              "AccessKeyId", "AKIDSITE",
              "Secret", "unused-secret"));
    }
  }
}
