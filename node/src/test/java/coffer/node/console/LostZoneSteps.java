package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.options.AriaRole;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;

/** What people see and do in the console of a cluster while one of its zones does not respond. */
public final class LostZoneSteps {
  private final ConsoleBrowser browser;
  private final String zone;

  private LostZoneSteps(ConsoleBrowser browser, String zone) {
    this.browser = browser;
    this.zone = zone;
  }

  /**
   * Uses every view, if a Chromium is installed.
   *
   * @param node one that answers
   * @param zone the one that does not
   * @param lost a directory bucket in that zone
   * @param buckets others of both kinds, each with an object
   */
  public static void use(URI node, String zone, String lost, List<String> buckets)
      throws Exception {
    var chromium = ConsoleBrowser.chromium();
    if (chromium.isEmpty() && System.getenv("CI") == null) {
      System.out.println("the console is not tested without a zone: no chromium is installed");
      return;
    }
    try (var browser = new ConsoleBrowser(node, chromium.orElseThrow())) {
      browser.signIn();
      var steps = new LostZoneSteps(browser, zone);
      for (var bucket : buckets) {
        steps.useBucket(bucket);
      }
      steps.seeLostBucket(lost);
      steps.useKeysAndUsers();
      steps.seeCluster();
      steps.startAndEndMaintenance();
      assertEquals(List.of(), browser.complaints());
    }
  }

  /** What was there can be read, and new files go up, in parts too. */
  private void useBucket(String bucket) throws Exception {
    browser.open("buckets");
    browser.see(zone + " does not respond.");
    browser.link(bucket).click();
    browser.page().locator("data-table a.verbatim").first().waitFor();
    var large = Files.write(Files.createTempFile("upload", ".bin"), new byte[9 * 1024 * 1024]);
    try {
      browser.page().locator("input[type=file]").last().setInputFiles(large);
      browser.see("1 file uploaded");
      browser.link(large.getFileName().toString()).click();
      var saved = browser.page().waitForDownload(() -> browser.click("Download"));
      assertArrayEquals(Files.readAllBytes(large), Files.readAllBytes(saved.path()));
    } finally {
      Files.delete(large);
    }
    browser.click("Close");
  }

  /** A bucket that cannot be read says why at once. */
  private void seeLostBucket(String lost) {
    browser.open("buckets/" + lost);
    browser.see("This bucket can be used again as soon as one of its nodes is back.");
    browser.page().getByRole(AriaRole.ALERT).waitFor();
  }

  private void useKeysAndUsers() {
    var page = browser.page();
    browser.open("keys");
    browser.field("Health").getByText("The store is not healthy.").waitFor();
    browser.click("Create key");
    page.locator("dialog input[name=name]").fill("without-a-zone");
    page.locator("dialog footer button.primary").click();
    browser.heading("without-a-zone").waitFor();
    browser.open("users");
    browser.click("Create user");
    browser.field("Name").fill("without-a-zone");
    page.locator("dialog footer button.primary").click();
    browser.heading("without-a-zone").waitFor();
    browser.open("audit");
    browser.button("CreateUser").first().waitFor();
    browser.see("The audit log cannot be searched");
  }

  private void seeCluster() throws Exception {
    browser.open("cluster");
    browser.see(zone + " does not answer: its directory buckets cannot be used.");
    browser.see("Unreachable");
    browser.see("BLOBS_DEGRADED");
    browser.see("can be read, from fewer copies");
    // The plots begin with the next request.
    var page = browser.page();
    page.waitForCondition(
        () -> {
          page.request().get(browser.url().resolve("/").toString());
          return page.locator(".legend strong").getByText("ms").count() > 0;
        });
    browser.field("Latency by peer").getByText("max").first().waitFor();
    browser.picture("zone-lost");
    new Panels(browser).inspect("zone-lost-whole");
  }

  /** With a zone down already, no other node may stop. */
  private void startAndEndMaintenance() throws Exception {
    var panels = new Panels(browser);
    var node = browser.url().getAuthority();
    browser.click("Start maintenance of " + node);
    browser.see("Do not stop it now:");
    browser.field("Duration").selectOption("1 hour");
    panels.inspect("maintenance");
    panels.submit();
    browser.see("Maintenance is on for " + node);
    browser.see("In maintenance until");
    browser.click("End maintenance of " + node);
    panels.submit();
    browser.button("Start maintenance of " + node).waitFor();
  }
}
