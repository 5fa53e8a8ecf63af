package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.clients.DirectoryBuckets;
import com.microsoft.playwright.Locator;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/** How a person imports a bucket, moves one off a key, and follows the jobs that do it. */
final class JobsSteps {
  private static final String SOURCE = "job-source";
  private static final String REKEYED = "job-rekeyed";
  private static final String UNREADABLE = "in*/=b, \"c\"";
  private static final String SEARCH = "Find objects that need this key";
  private static final RequestBody BODY = RequestBody.fromString("x");

  private final ConsoleBrowser browser;
  private final Panels panels;
  private final S3Client s3;
  private final String target;

  JobsSteps(ConsoleBrowser browser, S3Client s3) {
    this.browser = browser;
    this.panels = new Panels(browser);
    this.s3 = s3;
    this.target = DirectoryBuckets.create(s3, "imported");
  }

  /** The new role has all that the job needs, also for a source under a KMS key. */
  void importWithOneFailure() throws IOException {
    s3.createBucket(b -> b.bucket(SOURCE));
    s3.putObject(
        b ->
            b.bucket(SOURCE)
                .key("in*/a")
                .tagging("t=1")
                .serverSideEncryption(ServerSideEncryption.AWS_KMS),
        BODY);
    s3.putObject(b -> b.bucket(SOURCE).key("out"), BODY);
    var customerKey = Base64.getEncoder().encodeToString(new byte[32]);
    s3.putObject(
        b ->
            b.bucket(SOURCE)
                .key(UNREADABLE)
                .sseCustomerAlgorithm("AES256")
                .sseCustomerKey(customerKey)
                .sseCustomerKeyMD5("cLyPS3KoaSFGi/joRB3OUQ=="),
        BODY);

    beginImport();
    browser.field("Only objects with prefix").fill("in*/");
    browser.field("Bucket for the report").fill(SOURCE);
    panels.inspect("import");
    panels.submit();
    awaitStatus("Awaiting confirmation");
    panels.see("Progress", "0 of 2 objects done");
    browser.click("Change priority");
    browser.field("Priority").fill("4711");
    panels.submit();
    panels.see("Details", "4711");
    browser.click("Run job");
    panels.submit();
    awaitStatus("Complete with failures");
    panels.see("Report", UNREADABLE);
    panels.inspect("job");
    browser.picture("job-in-sight");
    assertEquals(
        List.of("in*/a"),
        s3.listObjectsV2(b -> b.bucket(target)).contents().stream().map(S3Object::key).toList());
  }

  void cancelOneAndSeeAnotherFail() throws IOException {
    beginImport();
    panels.submit();
    awaitStatus("Awaiting confirmation");
    browser.click("Cancel job");
    browser.field("Reason").fill("<b>not now</b>");
    panels.submit();
    awaitStatus("Cancelled");
    panels.see("Progress", "<b>not now</b>");

    beginImport();
    browser.page().getByLabel("Use an existing role").check();
    browser.field("Role ARN").fill("arn:aws:iam::000000000000:role/absent");
    panels.submit();
    awaitStatus("Failed");
    browser.see("AccessDenied: ");

    browser.open("jobs");
    awaitRows(3);
    panels.inspect("jobs");
    browser.field("Status").selectOption("Cancelled");
    awaitRows(1);
  }

  void moveOffAKey(KmsClient kms) throws IOException {
    var old = kms.createKey().keyMetadata();
    var next = kms.createKey().keyMetadata().arn();
    s3.createBucket(b -> b.bucket(REKEYED));
    s3.putBucketVersioning(
        b ->
            b.bucket(REKEYED)
                .versioningConfiguration(v -> v.status(BucketVersioningStatus.ENABLED)));
    for (int version = 0; version < 2; version++) {
      s3.putObject(
          b ->
              b.bucket(REKEYED)
                  .key("a b")
                  .serverSideEncryption(ServerSideEncryption.AWS_KMS)
                  .ssekmsKeyId(old.arn()),
          BODY);
    }
    searchBeforeDeleting(old.keyId(), "2 object versions, such as a b");
    panels.inspect("key-dependents");
    panels.dialog().getByText(REKEYED).click();

    browser.heading(REKEYED).waitFor();
    browser.click("Re-encrypt");
    browser.page().getByLabel("Old key").selectOption(old.arn());
    browser.page().getByLabel("New key").selectOption(next);
    browser.page().getByLabel("Wait for my confirmation").uncheck();
    panels.inspect("re-encrypt");
    panels.submit();
    awaitStatus("Complete");
    panels.see("Progress", "2 of 2 objects done");
    assertEquals(next, s3.headObject(b -> b.bucket(REKEYED).key("a b")).ssekmsKeyId());

    searchBeforeDeleting(old.keyId(), "Nothing in any bucket needs this key.");
    panels.cancel();
  }

  void retireAKeyThatAwaitsDeletion(KmsClient kms) throws IOException {
    var key = kms.createKey().keyMetadata();
    s3.putObject(
        b ->
            b.bucket(REKEYED)
                .key("leaked")
                .serverSideEncryption(ServerSideEncryption.AWS_KMS)
                .ssekmsKeyId(key.arn()),
        BODY);
    kms.scheduleKeyDeletion(b -> b.keyId(key.arn()));
    browser.open("keys/" + key.keyId());
    browser.see("1 object version, such as leaked");
    browser.click("Dry run");
    panels.see("After a leak", "To re-encrypt or move: 1 dependent");
    panels.inspect("key-retirement");
    browser.click("Retire key");
    panels.submit();
    browser
        .page()
        .getByText("No object depends on the old material")
        .waitFor(new Locator.WaitForOptions().setTimeout(90_000));
    kms.cancelKeyDeletion(b -> b.keyId(key.arn()));
  }

  private void searchBeforeDeleting(String keyId, String outcome) {
    browser.open("keys/" + keyId);
    browser.click("Schedule deletion");
    panels.dialog().getByText(SEARCH).click();
    panels.dialog().getByText(outcome).waitFor();
    // It is back once the search has ended.
    panels.dialog().getByText(SEARCH).waitFor();
  }

  private void beginImport() {
    browser.open("buckets/" + target);
    browser.click("Import");
    browser.field("Source bucket").fill(SOURCE);
  }

  private void awaitStatus(String status) {
    var whole = new Locator.GetByTextOptions().setExact(true);
    browser.page().locator("job-view .title").getByText(status, whole).waitFor();
  }

  private void awaitRows(int count) {
    var links = browser.page().locator("jobs-view tbody a");
    var ofImports = links.filter(new Locator.FilterOptions().setHasText(target));
    browser.page().waitForCondition(() -> ofImports.count() == count);
  }
}
