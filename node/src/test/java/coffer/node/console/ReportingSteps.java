package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.InventoryConfiguration;

/** How a person sets up a bucket's website, and the logs and reports about it. */
final class ReportingSteps {
  private static final String BUCKET = "site";
  private static final String TARGET = "site-logs";
  private static final String WEBSITE = "Static website";
  private static final String LOGGING = "Server access logging";
  private static final String INVENTORY = "Inventory";

  private final ConsoleBrowser browser;
  private final Panels panels;
  private final S3Client s3;

  ReportingSteps(ConsoleBrowser browser, S3Client s3) {
    this.browser = browser;
    this.panels = new Panels(browser);
    this.s3 = s3;
  }

  void hostWebsite() {
    s3.createBucket(request -> request.bucket(BUCKET));
    s3.createBucket(request -> request.bucket(TARGET));
    browser.open("buckets/" + BUCKET + "?tab=properties");
    browser.click("Edit " + WEBSITE);
    browser.page().getByLabel("Host a website").check();
    browser.field("Error document").fill("404.html");
    panels.save(WEBSITE, "404.html");
    var stored = s3.getBucketWebsite(request -> request.bucket(BUCKET));
    assertEquals("index.html", stored.indexDocument().suffix());
    assertEquals("404.html", stored.errorDocument().key());
  }

  /** Each permission is added to what the target's policy has. */
  void deliverLogsAndReports() throws IOException {
    browser.click("Edit " + LOGGING);
    browser.field("Log the requests to this bucket").check();
    browser.field("Target bucket").fill(TARGET);
    browser.field("Target prefix").fill("access/");
    panels.save(LOGGING, "Nothing arrives");
    var logging = s3.getBucketLogging(request -> request.bucket(BUCKET)).loggingEnabled();
    assertEquals("access/", logging.targetPrefix());
    allowDelivery();

    browser.click("Create inventory");
    browser.field("Name").fill("weekly");
    browser.field("Frequency").selectOption("Weekly");
    browser.field("Destination bucket").fill(TARGET);
    browser.field("Encryption of reports").selectOption("SSE-S3");
    panels.inspect("inventory");
    panels.submit();
    panels.see(INVENTORY, "Nothing arrives");
    panels.inspect("properties");
    allowDelivery();
    var policy = s3.getBucketPolicy(request -> request.bucket(TARGET)).policy();
    assertTrue(policy.contains(TARGET + "/access/*"), policy);
    assertTrue(policy.contains(TARGET + "/site/weekly/*"), policy);
  }

  void changeAndEnd() {
    var before = inventories().getFirst();
    browser.click("Edit weekly");
    browser.field("Enabled").uncheck();
    panels.submit();
    assertEquals(List.of(before.toBuilder().isEnabled(false).build()), inventories());
    browser.click("Create inventory");
    browser.field("Name").fill("weekly");
    browser.field("Destination bucket").fill(TARGET);
    panels.submitInVain("exists already");
    panels.cancel();
    browser.click("Delete weekly");
    panels.submit();
    assertEquals(List.of(), inventories());

    browser.click("Edit " + LOGGING);
    browser.field("Log the requests to this bucket").uncheck();
    panels.save(LOGGING, "Disabled");
    assertNull(s3.getBucketLogging(request -> request.bucket(BUCKET)).loggingEnabled());
    browser.click("Edit " + WEBSITE);
    browser.field("Disabled").check();
    panels.save(WEBSITE, "Disabled");
  }

  private void allowDelivery() {
    browser.click("Allow delivery");
    panels.submit();
    browser.page().waitForCondition(() -> browser.button("Allow delivery").count() == 0);
  }

  private List<InventoryConfiguration> inventories() {
    return s3.listBucketInventoryConfigurations(request -> request.bucket(BUCKET))
        .inventoryConfigurationList();
  }
}
