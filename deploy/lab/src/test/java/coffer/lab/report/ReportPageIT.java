package coffer.lab.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import coffer.lab.gateway.Execution;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Playwright;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The page of a report in a browser. */
@Order(1)
@Timeout(300)
final class ReportPageIT {
  private static final Path CHROMIUM = Path.of("/usr/bin/chromium");

  @Test
  void theReportOfARunFitsAPhone(@TempDir Path folder) throws IOException {
    assumeTrue(System.getenv("CI") != null || Files.exists(CHROMIUM), "no chromium is installed");
    var recording = new Recording("Phone", SampleRequests.BEGIN);
    for (int i = 0; i < 800; i++) {
      recording.add(
          SampleRequests.request("CreateBucket", "k" + i, 1, 0, 10_146, 200, ""), Execution.NONE);
    }
    var report = recording.report(List.of(), 0, SampleRequests.BEGIN.plusSeconds(15));
    var lost = new LostAnswer("PutObject", "b", "k", "412", "went on", LostAnswer.Applied.ONCE);
    var run = new RunReport(report, LostAnswers.NONE.and(List.of(lost)), "coffer lab run --seed=7");
    var file = Files.writeString(folder.resolve("report.html"), ReportPage.html(run));
    var environment = Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1");
    var options = new BrowserType.LaunchOptions().setExecutablePath(CHROMIUM);
    try (var playwright = Playwright.create(new Playwright.CreateOptions().setEnv(environment))) {
      var page = playwright.chromium().launch(options.setChromiumSandbox(false)).newPage();
      page.setViewportSize(390, 800);
      page.navigate(file.toUri().toString());
      assertEquals("To replay: " + run.replay(), page.locator(".replay").textContent());
      assertEquals(
          "oncePutObject b/k retry refused (412); the program went on",
          page.locator(".verdict").textContent());
      var table = page.locator(".scroll");
      assertEquals(
          table.evaluate("element => element.clientWidth"),
          table.evaluate("element => element.scrollWidth"));
    }
  }
}
