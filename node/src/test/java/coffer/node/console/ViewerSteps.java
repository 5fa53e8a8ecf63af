package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** What different people see of the health of a node whose status needs a signature. */
record ViewerSteps(ConsoleBrowser browser) {
  static final String ROOT_KEY_WARNING = "Root secrets lie beside the data.";

  private static final String STATUS = "**/-/status";

  /** The page shows a condition and the warning about the root key, which would both have one. */
  void seeNoLinkWithoutManual() {
    browser.see("DRIVES_SHARE_FILE_SYSTEM");
    browser.see(ROOT_KEY_WARNING);
    assertEquals(0, browser.page().locator("a[href^='manual']").count());
  }

  void seeRootKeyWarningOnlyForASharedDisk() {
    var page = browser.page();
    for (int secrets = 0; secrets <= 2; secrets++) {
      reportSecretsOnDrive(page, secrets);
      assertEquals(secrets > 0, warnsOfRootKey());
      page.unrouteAll();
    }
  }

  /** Whether the test's host folder shares a disk with its data depends on the machine. */
  static void reportSecretsOnDrive(Page page, int count) {
    var line =
        "coffer_health_condition{condition=\"SECRETS_ON_DRIVE\",severity=\"info\"} " + count + "\n";
    page.route("**/-/metrics", route -> route.fulfill(new Route.FulfillOptions().setBody(line)));
  }

  /** Lets a warning of its own finish loading, since its absence cannot be waited for. */
  private Object warnsOfRootKey() {
    return browser
        .page()
        .evaluate(
            """
            async () => {
              const warning = document.createElement('root-key-warning');
              document.body.append(warning);
              await warning.load();
              warning.remove();
              return !warning.hidden;
            }
            """);
  }

  /** The slow drive comes first, wherever the node lists it. */
  void seeWhichDriveIsSlow() {
    var latency =
        """
        {"seconds": 60, "nodes": [{"node": "self", "peers": [], "drives": [
          {"name": "data", "work": "write", "calls": 9, "meanMs": 1.84, "longestMs": 7, "slow": false},
          {"name": "/mnt/2", "work": "read", "calls": 9, "meanMs": 412, "longestMs": 1830, "slow": true}]}]}
        """;
    var page = browser.page();
    page.route(
        "**/v1/latency", route -> route.fulfill(new Route.FulfillOptions().setBody(latency)));
    page.reload();
    var first = browser.field("Latency by drive").locator("tbody tr").first();
    assertEquals("/mnt/2 Slow 412 ms max 1,830 ms –", first.innerText().replaceAll("\\s+", " "));
    browser.see("Far slower than the others: /mnt/2.");
    browser.picture("slow-drive");
    page.unrouteAll();
  }

  /** The last status stays in sight, but is not called healthy. */
  void hearThatHealthIsUnknown() {
    var page = browser.page();
    page.route(STATUS, Route::abort);
    browser.field("Health").getByText("The health of the store is unknown.").waitFor();
    browser.see("the last one that was read");
    assertEquals(0, page.locator(".notice.healthy, .node button").count());
    page.evaluate("scrollTo(0, 0)");
    browser.picture("health-unknown");
    page.unrouteAll();
    page.locator(".notice.healthy").waitFor();
  }

  /** A public proxy blocks both pages, but not the admin API. */
  void beBehindProxy() {
    var page = browser.page();
    for (var path : List.of(STATUS, "**/-/metrics")) {
      page.route(path, route -> route.fulfill(new Route.FulfillOptions().setStatus(404)));
    }
    page.reload();
    page.locator(".notice.healthy").waitFor();
    browser.see("There are no charts");
    page.unrouteAll();
  }

  void beMonitor() {
    var name = "UserName=monitor";
    iam("Action=CreateUser&" + name);
    iam(
        "Action=AttachUserPolicy&PolicyArn=arn:aws:iam::aws:policy/CofferAdminReadOnlyAccess&"
            + name);
    become(iam("Action=CreateAccessKey&" + name));
    browser.field("Latency of drives and peers").waitFor();
    browser.page().locator("live-plot canvas").first().waitFor();
    browser.see("any 4 of 6 shards");
    assertEquals(0, browser.page().locator("main button").count());
    browser.picture("read-only");
  }

  /** A tenant is not troubled with what it may not see, and can still name a zone. */
  void beTenant() throws IOException {
    become(iam("Action=CreateAccount&AccountName=tenant"));
    browser.heading("You may not read the status").waitFor();
    assertEquals(0, browser.link("Cluster").count());
    assertEquals(false, warnsOfRootKey());
    var panels = new Panels(browser);
    panels.inspect("status-closed");
    browser.open("buckets");
    browser.button("Create bucket").first().click();
    panels.dialog().locator("input[name=kind]").last().check();
    panels.dialog().locator("input[name=name]").fill("near");
    browser.field("Zone").fill("zone9-az1");
    panels.submitInVain("Available zones: zone1-az1.");
    browser.picture("zone-typed");
    browser.field("Zone").fill("zone1-az1");
    panels.submit();
    browser.heading("near--zone1-az1--x-s3").waitFor();
    assertEquals("", browser.field("Health").innerText());
  }

  /** Opens the Cluster page with the access key in an answer of IAM. */
  private void become(String answer) {
    browser.click("Sign out");
    browser.page().reload();
    browser.signIn(element(answer, "AccessKeyId"), element(answer, "SecretAccessKey"));
    browser.open("cluster");
  }

  private static String element(String xml, String name) {
    return xml.replaceFirst("(?s).*<" + name + ">([^<]*)<.*", "$1");
  }

  private String iam(String body) {
    return (String)
        Objects.requireNonNull(
            browser
                .page()
                .evaluate(
                    """
                    async ([accessKeyId, secretAccessKey, query]) => {
                      const {perform} = await import('/-/console/api/request.js');
                      const headers = {'content-type': 'application/x-www-form-urlencoded'};
                      const call = {service: 'iam', method: 'POST', headers, body: `Version=2010-05-08&${query}`};
                      return (await perform(call, {accessKeyId, secretAccessKey})).text();
                    }
                    """,
                    List.of(ConsoleNode.ACCESS_KEY, ConsoleNode.SECRET, body)));
  }
}
