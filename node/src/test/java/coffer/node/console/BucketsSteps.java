package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.clients.DirectoryBuckets;
import com.microsoft.playwright.options.AriaRole;
import java.util.List;
import java.util.Set;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;
import software.amazon.awssdk.services.s3.model.Tag;

/** What a person does in the views of buckets. */
final class BucketsSteps {
  private static final String DIRECTORY = "results--zone1-az1--x-s3";
  private static final String ENCRYPTION = "Server-side encryption settings";

  private final ConsoleBrowser browser;

  BucketsSteps(ConsoleBrowser browser) {
    this.browser = browser;
  }

  /**
   * The steps of AWS's page "Setting and monitoring default encryption for directory buckets":
   * Buckets, the bucket's name, Properties, server-side encryption settings, save changes.
   */
  void encryptDirectoryBucketUnderOwnKey() throws Exception {
    var page = browser.page();
    browser.click("Create bucket");
    page.getByRole(AriaRole.RADIO).nth(1).check();
    page.getByRole(AriaRole.TEXTBOX).fill("results");
    browser.see(DIRECTORY);
    browser.picture("create-bucket");
    assertEquals(List.of(), browser.barriers());
    page.getByRole(AriaRole.DIALOG).getByText("Create bucket").last().click();
    browser.heading(DIRECTORY).waitFor();

    browser.link("Buckets").first().click();
    // The page has only the rows in sight, and other tests leave many buckets.
    browser.field("Find buckets by name").fill(DIRECTORY);
    browser.link(DIRECTORY).click();
    browser.link("Properties").click();
    browser.click("Edit " + ENCRYPTION);
    browser.field("Server-side encryption with AWS Key Management Service keys (SSE-KMS)").check();
    browser.see("A directory bucket can use only one KMS key in its lifetime.");
    browser.click("Create a KMS key");
    var key = page.locator("key-picker select");
    page.waitForCondition(() -> !key.inputValue().isEmpty());
    var first = key.inputValue();
    browser.picture("encryption");
    assertEquals(List.of(), browser.barriers());
    browser.click("Save changes");
    browser.see(ENCRYPTION + ": changes saved.");

    try (var s3 = browser.s3()) {
      var stored = s3.getBucketEncryption(request -> request.bucket(DIRECTORY));
      var rule = stored.serverSideEncryptionConfiguration().rules().getFirst();
      browser.see(rule.applyServerSideEncryptionByDefault().kmsMasterKeyID());
    }

    browser.click("Edit " + ENCRYPTION);
    browser.click("Create a KMS key");
    page.waitForCondition(() -> !key.inputValue().equals(first));
    browser.click("Save changes");
    page.getByRole(AriaRole.ALERT).waitFor();
    browser.picture("encryption-refused");
    assertEquals(List.of(), browser.barriers());
  }

  /** General purpose buckets arrive after the directory buckets, and one is sorted before them. */
  void keepFocusWhileTheListGrows() {
    var page = browser.page();
    try (var s3 = browser.s3()) {
      s3.createBucket(request -> request.bucket("arrives-late"));
      var focused = DirectoryBuckets.create(s3, "focused");
      browser.open("buckets/arrives-late");
      browser.heading("arrives-late").waitFor();
      page.evaluate(
          """
          () => {
            const {fetch} = window;
            const released = new Promise(resolve => window.release = resolve);
            window.fetch = async (url, options) => {
              await (url.includes('max-buckets') && released);
              return fetch(url, options);
            };
          }
          """);
      browser.open("buckets");
      browser.link(focused).focus();
      assertEquals(0, browser.link("arrives-late").count());
      page.evaluate("window.release()");
      browser.link("arrives-late").waitFor();
      assertEquals(focused, page.evaluate("document.activeElement.textContent"));
    }
  }

  /** Each setting can be saved as a form and as text, and the form reads what the text says. */
  void changeSettings() throws Exception {
    try (var s3 = browser.s3()) {
      s3.createBucket(request -> request.bucket("settings"));
      browser.open("buckets/settings?tab=properties");
      browser.click("Edit Versioning");
      browser.field("Enable").check();
      browser.click("Save changes");
      browser.see("Versioning: changes saved.");
      browser.click("Edit Tags");
      browser.click("Add tag");
      browser.field("Key of tag 1").fill("team");
      browser.field("Value of tag 1").fill("storage");
      browser.click("XML");
      browser.field("Tags as XML").waitFor();
      browser.click("Form");
      assertEquals("storage", browser.field("Value of tag 1").inputValue());
      browser.click("Save changes");
      browser.see("Tags: changes saved.");
      var tags = s3.getBucketTagging(request -> request.bucket("settings")).tagSet();
      assertEquals("team", tags.getFirst().key());

      browser.open("buckets/settings?tab=permissions");
      browser.click("Edit Bucket policy");
      browser.click("Start from an example");
      browser.click("Save changes");
      browser.see("Bucket policy: changes saved.");
      assertEquals(List.of(), browser.barriers());
      browser.picture("permissions");

      browser.open("buckets/settings?tab=lifecycle");
      browser.click("Edit Lifecycle rules");
      browser.click("Add rule");
      browser.field("Days until objects expire").fill("30");
      browser.click("Save changes");
      browser.see("deletes objects after 30 days");
      assertEquals(List.of(), browser.barriers());
    }
  }

  /** A block of SSE-C outlasts other changes, and tags can be changed under ABAC. */
  void changeGuardedSettings() throws Exception {
    try (var s3 = browser.s3()) {
      var bucket = "guarded";
      s3.createBucket(request -> request.bucket(bucket));
      var tags = List.of(tag("team", "red"), tag("old", "yes"));
      s3.putBucketTagging(request -> request.bucket(bucket).tagging(set -> set.tagSet(tags)));
      s3.putBucketAbac(request -> request.bucket(bucket).abacStatus(to -> to.status("Enabled")));
      var rule =
          ServerSideEncryptionRule.builder()
              .applyServerSideEncryptionByDefault(by -> by.sseAlgorithm("aws:kms"))
              .blockedEncryptionTypes(types -> types.encryptionTypeWithStrings("SSE-C"))
              .build();
      s3.putBucketEncryption(
          request ->
              request.bucket(bucket).serverSideEncryptionConfiguration(to -> to.rules(rule)));
      browser.open("buckets/guarded?tab=properties");

      changeEncryption("(SSE-S3)", "(SSE-S3)");
      assertEquals(List.of("SSE-C"), blocked(s3, bucket));
      changeEncryption("Block SSE-C", "None");
      assertEquals(List.of("NONE"), blocked(s3, bucket));
      changeEncryption("Block SSE-C", "SSE-C");
      assertEquals(List.of("SSE-C"), blocked(s3, bucket));

      browser.click("Edit Tags");
      browser.field("Value of tag 1").fill("blue");
      browser.field("Key of tag 2").fill("new");
      browser.click("Save changes");
      // The notice of an earlier step may still be there.
      browser.field("Tags").getByText("blue").waitFor();
      assertEquals(
          Set.of(tag("team", "blue"), tag("new", "yes")),
          Set.copyOf(s3.getBucketTagging(request -> request.bucket(bucket)).tagSet()));
    }
  }

  /** Clicks a field, saves, and waits until the summary shows a value. */
  private void changeEncryption(String field, String shown) {
    browser.click("Edit " + ENCRYPTION);
    browser.page().getByLabel(field).click();
    browser.see("the keys stay in Coffer");
    browser.click("Save changes");
    browser.field(ENCRYPTION).locator("dd:has-text('" + shown + "')").waitFor();
  }

  private static List<String> blocked(S3Client s3, String bucket) {
    return s3.getBucketEncryption(request -> request.bucket(bucket))
        .serverSideEncryptionConfiguration()
        .rules()
        .getFirst()
        .blockedEncryptionTypes()
        .encryptionTypeAsStrings();
  }

  private static Tag tag(String key, String value) {
    return Tag.builder().key(key).value(value).build();
  }

  /** A bucket is deleted with everything in it once its name was typed. */
  void deleteBucketWithObjects() throws Exception {
    try (var s3 = browser.s3()) {
      s3.createBucket(request -> request.bucket("old"));
      s3.putObject(request -> request.bucket("old").key("one"), RequestBody.fromString("1"));
    }
    browser.open("buckets/old");
    browser.click("Delete bucket");
    var dialog = browser.page().getByRole(AriaRole.DIALOG);
    dialog.getByText("Delete bucket").last().click();
    browser.see("Delete all objects, versions and incomplete uploads first.");
    assertEquals(List.of(), browser.barriers());
    browser.page().getByRole(AriaRole.CHECKBOX).last().check();
    dialog.getByRole(AriaRole.TEXTBOX).fill("old");
    dialog.getByText("Delete bucket").last().click();
    browser.see("Bucket old deleted.");
  }
}
