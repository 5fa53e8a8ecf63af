package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.NoSuchBucketException;
import software.amazon.awssdk.services.s3.model.ObjectLockConfiguration;

/** What a person does with Object Lock. */
final class LockSteps {
  private static final String BUCKET = "ledgers";
  private static final String LOCK = "Object Lock";
  private static final String BYPASS = "Bypass governance retention";

  private final ConsoleBrowser browser;
  private final Panels panels;
  private final S3Client s3;

  LockSteps(ConsoleBrowser browser, S3Client s3) {
    this.browser = browser;
    this.panels = new Panels(browser);
    this.s3 = s3;
  }

  void createLockedBucket() {
    browser.click("Create bucket");
    panels.dialog().locator("[name=name]").fill(BUCKET);
    choose("Protects versions from deletion");
    choose("Governance");
    browser.field("Retention period").fill("3");
    browser.picture("create-locked-bucket");
    panels.submit();
    browser.heading(BUCKET).waitFor();
    var retention = configuration(BUCKET).rule().defaultRetention();
    assertEquals("GOVERNANCE", retention.modeAsString());
    assertEquals(3, retention.days());
  }

  /** Nothing irreversible happens without a typed confirmation. */
  void lockExistingBucket() {
    var bucket = "locked-later";
    s3.createBucket(request -> request.bucket(bucket));
    browser.open("buckets/" + bucket + "?tab=properties");
    browser.click("Edit " + LOCK);
    choose("Enable Object Lock");
    choose("Compliance");
    browser.field("Retention period").fill("1");
    browser.field("Unit").selectOption("Years");
    browser.click("Save changes");
    browser.see("Nobody will be able to delete a new version for 1 year");
    browser.picture("lock-warning");
    panels.cancel();
    assertNull(s3.getBucketVersioning(request -> request.bucket(bucket)).status());
    browser.click("Save changes");
    panels.confirm("lock");
    panels.see(LOCK, "Compliance mode, 1 year");
    panels.see("Versioning", "Enabled");
    assertEquals(1, configuration(bucket).rule().defaultRetention().years());

    browser.click("Edit " + LOCK);
    choose("None");
    panels.save(LOCK, "None");
    assertNull(configuration(bucket).rule());
  }

  /** A retention in governance mode gives way only to the bypass, and a hold to nothing. */
  void holdAndBypass() throws IOException {
    var old = put("2025.txt");
    put("2025.txt");
    browser.open("buckets/" + BUCKET + "?key=2025.txt&version=" + old);
    panels.see(LOCK, "Governance");
    browser.click("Place legal hold");
    panels.submit();
    browser.button("Remove legal hold").waitFor();
    assertEquals("ON", head("2025.txt", old).objectLockLegalHoldStatusAsString());
    panels.inspect("object-lock");

    var tomorrow = LocalDateTime.now(ZoneId.systemDefault()).plusDays(1);
    browser.click("Edit retention");
    retainUntil(tomorrow);
    panels.submitInVain("you must bypass it");
    choose(BYPASS);
    panels.submit();
    assertRetained("GOVERNANCE", tomorrow, head("2025.txt", old));

    browser.button("Delete").first().click();
    browser.see("This version has a legal hold");
    choose(BYPASS);
    panels.submitInVain("A retention or a legal hold protects this version.");
    browser.picture("delete-locked");
    panels.cancel();
    browser.click("Remove legal hold");
    panels.submit();
    browser.button("Delete").first().click();
    choose(BYPASS);
    panels.submit();
    var left = s3.listObjectVersions(request -> request.bucket(BUCKET)).versions();
    assertEquals(1, left.size());
    assertTrue(left.getFirst().isLatest());
  }

  void bypassInListAndForBucket() {
    browser.open("buckets/" + BUCKET + "?versions=1");
    browser.field("Select all loaded rows").check();
    browser.click("Delete 1");
    choose(BYPASS);
    panels.submit();
    browser.see("This bucket is empty");

    put("last.txt");
    browser.click("Delete bucket");
    choose("Empty the bucket first");
    panels.dialog().locator("[name=typed]").fill(BUCKET);
    panels.submitInVain("protected by object lock");
    choose(BYPASS);
    panels.submit();
    browser.heading("Buckets").waitFor();
    assertThrows(NoSuchBucketException.class, () -> configuration(BUCKET));
  }

  void commitToCompliance() throws IOException {
    s3.createBucket(request -> request.bucket(BUCKET).objectLockEnabledForBucket(true));
    var version = put("2026.txt");
    var later = LocalDateTime.now(ZoneId.systemDefault()).plusDays(10);
    browser.open("buckets/" + BUCKET + "?key=2026.txt");
    browser.see("text of 2026.txt");
    browser.click("Edit retention");
    choose("Compliance");
    retainUntil(later);
    panels.inspect("retention");
    panels.confirm("lock");
    panels.see(LOCK, "Compliance");
    assertRetained("COMPLIANCE", later, head("2026.txt", version));

    browser.click("Edit retention");
    browser.see("That can only be extended.");
    retainUntil(later.plusDays(1));
    panels.confirm("lock");
    assertRetained("COMPLIANCE", later.plusDays(1), head("2026.txt", version));
  }

  private void choose(String label) {
    browser.page().getByLabel(Pattern.compile(label)).check();
  }

  private void retainUntil(LocalDateTime time) {
    browser.field("Retain until").fill(time.truncatedTo(ChronoUnit.MINUTES).toString());
  }

  private static void assertRetained(String mode, LocalDateTime until, HeadObjectResponse head) {
    assertEquals(mode, head.objectLockModeAsString());
    assertEquals(
        until.truncatedTo(ChronoUnit.MINUTES).atZone(ZoneId.systemDefault()).toInstant(),
        head.objectLockRetainUntilDate());
  }

  private String put(String key) {
    var body = RequestBody.fromString("text of " + key);
    return s3.putObject(request -> request.bucket(BUCKET).key(key), body).versionId();
  }

  private HeadObjectResponse head(String key, String version) {
    return s3.headObject(request -> request.bucket(BUCKET).key(key).versionId(version));
  }

  private ObjectLockConfiguration configuration(String bucket) {
    return s3.getObjectLockConfiguration(request -> request.bucket(bucket))
        .objectLockConfiguration();
  }
}
