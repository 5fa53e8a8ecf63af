package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** What a person does with the quota of a bucket. */
record QuotaSteps(ConsoleBrowser browser, S3Client s3) {
  private static final String BUCKET = "limited";

  void setFillAndRemove() throws IOException {
    s3.createBucket(bucket -> bucket.bucket(BUCKET));
    put("first");
    browser.open("buckets/" + BUCKET + "?tab=properties");
    browser.see("1.0 KiB, no quota");
    var panel = browser.page().locator("bucket-quota");

    browser.click("Edit Quota");
    panel.locator("[name=bytes]").fill("1.5");
    panel.locator("select").selectOption("1");
    panel.locator("[name=objects]").fill("1");
    browser.picture("quota-form");
    assertEquals(List.of(), browser.barriers());
    browser.click("Save changes");
    browser.see("1.0 KiB of 1.5 KiB");
    panel.getByText("Full").waitFor();
    browser.picture("quota");
    var refusal = assertThrows(S3Exception.class, () -> put("second"));
    assertEquals(
        "The bucket limited has a quota of 1536 bytes and uses 1024; this request would add 1024.",
        refusal.awsErrorDetails().errorMessage());

    browser.click("Edit Quota");
    assertEquals("1536", panel.locator("[name=bytes]").inputValue());
    panel.locator("[name=bytes]").fill("");
    panel.locator("[name=objects]").fill("");
    browser.click("Save changes");
    browser.see("1.0 KiB, no quota");
    put("second");
  }

  private void put(String key) {
    s3.putObject(put -> put.bucket(BUCKET).key(key), RequestBody.fromBytes(new byte[1024]));
  }
}
