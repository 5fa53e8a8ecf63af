package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** What an operator sees and does when drives of a node with six fail, or are exchanged. */
final class DrivesSteps {
  private static final String BUCKET = "coded";
  private static final String OBJECT = "buckets/" + BUCKET + "?key=backup.tar";
  private static final String REDUNDANCY = "Redundancy";
  private static final String REPLACE = "**/drives/replace";

  /** For what waits for the node's background work. */
  private static final Locator.WaitForOptions LONG =
      new Locator.WaitForOptions().setTimeout(150_000);

  private final ConsoleBrowser browser;
  private final Panels panels;
  private final S3Client s3;
  private final Path folder;
  private final byte[] content = new byte[5 << 20];

  DrivesSteps(ConsoleBrowser browser, S3Client s3, Path folder) {
    this.browser = browser;
    this.panels = new Panels(browser);
    this.s3 = s3;
    this.folder = folder;
    new Random(1).nextBytes(content);
  }

  void seeRedundancy() throws IOException {
    s3.createBucket(request -> request.bucket(BUCKET));
    s3.putObject(
        request -> request.bucket(BUCKET).key("backup.tar").contentType("application/x-tar"),
        RequestBody.fromBytes(content));
    browser.open("cluster");
    awaitHealthy();
    panels.see(REDUNDANCY, "any 4 of 6 shards");
    panels.see(REDUNDANCY, "because drives share a file system");
    panels.see(REDUNDANCY, "for large objects, after redundancy");
    browser.see("Drives on one file system fill up and fail together");
    browser.field("Latency by drive").getByText(disk(2).toString()).waitFor();
    browser.page().locator("live-plot canvas").first().waitFor();
    assertEquals(0, browser.page().getByText("Start maintenance").count());
    panels.inspect("drives");
  }

  void loseThreeAndRegainTwo() throws IOException {
    browser.open(OBJECT);
    for (int number : List.of(4, 5, 6)) {
      Files.move(disk(number), away(number));
    }
    var banner = browser.field("Health");
    banner.getByText("cannot be read now").waitFor(LONG);
    browser.click("Download");
    browser.heading("The download failed").waitFor();
    panels.dialog().getByText("too many of the drives or nodes that hold it").waitFor();
    panels.inspect("download-failed");
    panels.cancel();
    for (var page : List.of("Jobs", "Keys", "Users", "Accounts", "Audit", "Buckets")) {
      browser.link(page).first().click();
      browser.heading(page).waitFor();
      banner.getByText("The store is not healthy.").waitFor();
    }
    panels.inspect("not-healthy");
    banner.locator("a").click();
    activate("Replace " + disk(6));
    panels.submitInVain("may be lost with");
    panels.inspect("replace-objection");
    browser.field("Type force to confirm").fill("yes");
    panels.submitInVain("Type force exactly.");
    browser.field("Type force to confirm").fill("force");
    browser.page().route(REPLACE, Route::abort);
    var forced =
        browser.page().waitForRequest(REPLACE, () -> panels.submitInVain("does not respond"));
    assertTrue(forced.postData().contains("\"force\":true"), forced::postData);
    browser.page().unrouteAll();
    panels.cancel();
    panels.inspect("drives-lost");
    for (int number : List.of(4, 5)) {
      Files.move(away(number), disk(number));
    }
    browser.page().getByText("Bring back or replace " + disk(6) + ".").first().waitFor(LONG);
    awaitState(4, "Serving");
    awaitState(5, "Serving");
    download();
  }

  void replaceTheThird() throws IOException {
    browser.open("cluster");
    activate("Replace " + disk(6));
    browser.field("Folder of the new disk").fill(disk(7).toString());
    panels.submitInVain("no such folder");
    Files.createDirectory(disk(7));
    panels.submit();
    awaitState(7, "Serving");
    awaitHealthy();
    browser.open("buckets");
    browser.heading("Buckets").waitFor();
    assertEquals("", browser.field("Health").innerText());
    browser.open("cluster");
  }

  void exchangeAWorkingDrive() throws IOException {
    activate("Drain " + disk(5));
    browser.see("too few for the code 4+2");
    panels.inspect("drain");
    panels.cancel();
    activate("Add drive to this node");
    browser.field("Folder").fill(Files.createDirectory(disk(8)).toString());
    panels.submit();
    awaitState(8, "Serving");
    drain();
    activate("Use again " + disk(5));
    panels.submit();
    awaitState(5, "Serving");
    drain();
    activate("Remove " + disk(5));
    browser.see("It holds no objects.");
    panels.submit();
    browser.page().waitForCondition(() -> card(5).count() == 0);
    download();
  }

  private void drain() {
    activate("Drain " + disk(5));
    browser.see("to 6 other drives");
    panels.submit();
    awaitState(5, "Drained");
  }

  private void download() throws IOException {
    browser.open(OBJECT);
    var saved = browser.page().waitForDownload(() -> browser.click("Download"));
    assertArrayEquals(content, Files.readAllBytes(saved.path()));
  }

  /**
   * Uses the keyboard. A new status moves the drives up or down, and a click is lost if that
   * happens while the mouse button is held.
   */
  private void activate(String name) {
    var button = browser.button(name);
    button.click(new Locator.ClickOptions().setTrial(true));
    button.press("Enter");
  }

  private void awaitHealthy() {
    browser.page().locator(".notice.healthy").waitFor(LONG);
  }

  private void awaitState(int number, String state) {
    card(number).getByText(state).waitFor(LONG);
  }

  private Locator card(int number) {
    var named = new Locator.FilterOptions().setHasText(disk(number).toString());
    return browser.page().locator("ul.drives li").filter(named);
  }

  private Path disk(int number) {
    return folder.resolve("disk" + number);
  }

  private Path away(int number) {
    return folder.resolve("away" + number);
  }
}
