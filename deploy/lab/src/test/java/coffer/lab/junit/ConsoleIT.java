package coffer.lab.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import coffer.lab.Lab;
import coffer.lab.control.LabClient;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The view that a lab adds to the console. */
@CofferLab
@Timeout(300)
final class ConsoleIT {
  private static final Path CHROMIUM = Path.of("/usr/bin/chromium");

  @Test
  void theConsoleInjectsAndHealsAndShowsTheReport(Lab lab)
      throws IOException, InterruptedException {
    assumeTrue(System.getenv("CI") != null || Files.exists(CHROMIUM), "no chromium is installed");
    var client = new LabClient(lab.endpoint());
    client.restart("Console", 1);
    var environment = Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1");
    var options = new BrowserType.LaunchOptions().setExecutablePath(CHROMIUM);
    try (var playwright = Playwright.create(new Playwright.CreateOptions().setEnv(environment))) {
      var page = playwright.chromium().launch(options.setChromiumSandbox(false)).newPage();
      var complaints = new ArrayList<String>();
      page.onConsoleMessage(message -> complaints.add(message.text()));
      page.onPageError(complaints::add);
      signIn(page, lab);
      // Not even this touches the console itself.
      lab.inject("slow-down 100%");
      new ProcessBuilder("curl", "--silent", lab.endpoint() + "/photos/cat.jpg")
          .start()
          .onExit()
          .join();
      named(page, AriaRole.LINK, "Lab").click();
      page.getByText("slow-down 100%").first().waitFor();
      page.getByText("1 request failed after retries").waitFor();
      page.locator("select").first().selectOption("zone-latency");
      page.locator("select[name=parameter]").selectOption("zone2-az1");
      var time = page.locator("input[name=parameter]").first();
      time.fill("soon");
      named(page, AriaRole.BUTTON, "Inject").click();
      page.getByRole(AriaRole.ALERT).waitFor();
      time.fill("5ms");
      named(page, AriaRole.BUTTON, "Inject").click();
      page.getByText("Injected: zone-latency zone2-az1 5ms for 30s.").waitFor();
      assertEquals(2, lab.faults().size());
      page.screenshot(
          new Page.ScreenshotOptions().setFullPage(true).setPath(Path.of("target", "console.png")));
      named(page, AriaRole.BUTTON, "Heal").click();
      page.getByText("None.").waitFor();
      assertEquals(List.of(), lab.faults());
      assertEquals(1, client.completeReport().totals().requests());
      complaints.removeIf(text -> text.startsWith("Failed to load resource"));
      assertTrue(complaints.isEmpty(), complaints::toString);
    }
  }

  private static void signIn(Page page, Lab lab) {
    page.navigate(lab.endpoint() + "/-/console/");
    page.getByLabel("Access key ID").fill(lab.credentials().accessKeyId());
    page.getByLabel("Secret access key").fill(lab.credentials().secretAccessKey());
    named(page, AriaRole.BUTTON, "Sign in").click();
    // This link appears last, and moves those after it.
    named(page, AriaRole.LINK, "Accounts").waitFor();
  }

  private static Locator named(Page page, AriaRole role, String name) {
    return page.getByRole(role, new Page.GetByRoleOptions().setName(name).setExact(true));
  }
}
