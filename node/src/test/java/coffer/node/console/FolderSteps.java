package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.options.FilePayload;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.LifecycleRule;

/** What a person does in a folder, in either kind of bucket. */
final class FolderSteps {
  private static final String OVERLAPS =
      """
      () => {
        const [panel, view] = ['.uploads', 'main'].map(of => document.querySelector(of).getBoundingClientRect());
        return panel.left < view.right && panel.bottom > view.top;
      }
      """;

  private final ConsoleBrowser browser;
  private final Panels panels;
  private final S3Client s3;
  private final String bucket;

  FolderSteps(ConsoleBrowser browser, S3Client s3, String bucket) {
    this.browser = browser;
    this.panels = new Panels(browser);
    this.s3 = s3;
    this.bucket = bucket;
  }

  void createFolder() {
    browser.open("buckets/" + bucket);
    browser.see("This bucket is empty");
    browser.click("Create folder");
    browser.field("Folder name").fill("../up");
    panels.submitInVain("A folder needs a name");
    browser.field("Folder name").fill("día 1");
    panels.submit();
    browser.link("día 1/").waitFor();
    browser.click("Create folder");
    browser.field("Folder name").fill("día 1/");
    panels.submitInVain("exists already");
    panels.cancel();
    browser.link("día 1/").click();
    browser.see("This folder is empty");
  }

  void uploadBesideTheList() {
    var files =
        IntStream.range(0, 20)
            .mapToObj(number -> new FilePayload(number + ".txt", "text/plain", new byte[1]))
            .toArray(FilePayload[]::new);
    browser.page().getByLabel("Upload files").setInputFiles(files);
    browser.link("19.txt").waitFor();
    browser.picture("uploads");
    assertEquals(false, browser.page().evaluate(OVERLAPS));
    panels.onPhone(
        () -> {
          browser.picture("uploads-narrow");
          assertEquals(false, browser.page().evaluate(OVERLAPS));
        });
    browser.click("Close");
  }

  void deleteFolder() {
    browser.link("All objects").click();
    browser.field("Select día 1/").check();
    browser.click("Delete 1");
    panels.submit();
    browser.see("This bucket is empty");
  }

  /** The date that a rule gives, or nothing: never the header as it is. */
  void seeExpiry() {
    var rule =
        LifecycleRule.builder()
            .id("old logs")
            .status("Enabled")
            .filter(filter -> filter.prefix("logs/"))
            .expiration(after -> after.days(30))
            .build();
    s3.putBucketLifecycleConfiguration(
        request -> request.bucket(bucket).lifecycleConfiguration(all -> all.rules(rule)));
    assertFalse(details("kept.txt").contains("Expires"));
    var shown = details("logs/a.txt");
    var written = s3.headObject(request -> request.bucket(bucket).key("logs/a.txt")).lastModified();
    var midnight = written.minusMillis(1).truncatedTo(ChronoUnit.DAYS).plus(31, ChronoUnit.DAYS);
    var day = midnight.atZone(ZoneId.systemDefault()).toLocalDate().toString();
    assertTrue(shown.contains(day) && shown.contains("lifecycle rule “old logs”"), shown);
  }

  private String details(String key) {
    s3.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromString("in " + key));
    browser.open("buckets/" + bucket + "?key=" + key);
    browser.see("in " + key);
    return panels.panel("Details").innerText();
  }
}
