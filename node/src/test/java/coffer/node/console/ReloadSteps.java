package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.Objects;
import software.amazon.awssdk.core.sync.RequestBody;

/** What becomes of a session when its page is loaded again, or left. */
final class ReloadSteps {
  /** All that a page of the console's origin finds in its tab, with lists of bytes as text. */
  private static final String FOUND =
      """
      () => JSON.stringify([{...sessionStorage}, {...localStorage}, history.state, document.cookie])
        .replace(/\\[(\\d+,)+\\d+]/g, bytes => String.fromCharCode(...JSON.parse(bytes)))
      """;

  private final ConsoleBrowser browser;

  ReloadSteps(ConsoleBrowser browser) {
    this.browser = browser;
  }

  void reloadAnywhere() {
    var page = browser.page();
    browser.link("Users").first().click();
    browser.button("Create user").waitFor();
    page.reload();
    browser.button("Create user").waitFor();
    // A link to the same address replaces the entry of the history.
    browser.link("Users").first().click();
    page.reload();
    browser.button("Create user").waitFor();
    browser.link("Buckets").first().click();
    browser.heading("Buckets").waitFor();
  }

  void openUploadedPage() {
    try (var s3 = browser.s3()) {
      s3.createBucket(bucket -> bucket.bucket("reloaded"));
      s3.putObject(
          put -> put.bucket("reloaded").key("page.html").contentType("text/html"),
          RequestBody.fromString("<h1>Uploaded</h1><script>document.title = 'ran'</script>"));
    }
    var page = browser.page();
    var link =
        page.evaluate(
            """
            async () => (await import('/-/console/api/session.js')).session
              .presign({service: 's3', path: '/reloaded/page.html'}, 60)
            """);
    page.navigate(String.valueOf(link));
    browser.heading("Uploaded").waitFor();
    assertEquals("", page.title());
    assertEquals("null", page.evaluate("() => window.origin"));
    var complaints = browser.complaints();
    assertEquals(1, complaints.size(), complaints::toString);
    assertTrue(complaints.getFirst().startsWith("Blocked script execution"), complaints::toString);
    page.goBack();
    browser.heading("Buckets").waitFor();

    // Nor would another page that has the console's origin find the secret.
    page.navigate(URI.create(page.url()).resolve("/-/live").toString());
    var found = (String) Objects.requireNonNull(page.evaluate(FOUND));
    assertTrue(found.contains("coffer-session"), found);
    assertFalse(found.contains("secretAccessKey") || found.contains("pad"), found);
    page.goBack();
    browser.heading("Buckets").waitFor();
  }

  void signOutForGood() {
    var page = browser.page();
    browser.click("Sign out");
    assertEquals(0, page.evaluate("() => sessionStorage.length"));
    page.goBack();
    page.reload();
    browser.button("Sign in").waitFor();
  }
}
