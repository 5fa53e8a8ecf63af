package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.ConditionKind;
import coffer.node.cluster.status.ReportingNodes;
import coffer.node.cluster.status.ServiceFacts;
import coffer.node.cluster.status.StoreFacts;
import coffer.node.cluster.tolerance.Safeguards;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * How people get from the console to the manual, and search it.
 *
 * @param site the folder of the manual that the node serves
 */
record ManualSteps(ConsoleBrowser browser, Path site) {
  /** Builds the manual into a folder. */
  static void build(Path site) throws IOException, InterruptedException {
    var script = System.getProperty("coffer.checkout") + "/deploy/bin/manual";
    var process = new ProcessBuilder(script, site.toString()).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
  }

  void followEachSection() throws IOException {
    var pages = new ArrayList<String>();
    for (var section :
        List.of("Jobs", "Keys", "Users", "Accounts", "Audit", "Cluster", "Buckets")) {
      browser.link(section).first().click();
      browser.heading(section).waitFor();
      pages.add(browser.link("Manual").getAttribute("href"));
    }
    assertEquals(pages.size(), pages.stream().distinct().count(), pages::toString);
    assertEquals(List.of(), dead(pages));
    try (var tab = browser.page().context().waitForPage(browser.link("Manual")::click)) {
      tab.locator("h2#buckets-and-objects").waitFor();
      assertEquals(0, tab.evaluate("sessionStorage.length"), "the tab has no copy of the session");
    }
  }

  /** The node's status is replaced by one that has every condition. */
  void followEachCondition() throws IOException {
    var conditions =
        Stream.of(ConditionKind.values())
            .map(
                kind ->
                    Map.of("name", kind, "severity", "WARNING", "summary", "Bad.", "next", "Act."))
            .toList();
    var reports = new ReportingNodes(List.of("a", "b", "c")).reports();
    var json = new ObjectMapper();
    ObjectNode tree =
        json.valueToTree(
            ClusterStatus.of(
                reports, StoreFacts.of("c1", Safeguards.ofCluster(0)), ServiceFacts.NONE));
    var status =
        tree.put("healthy", false).set("conditions", json.valueToTree(conditions)).toString();
    var page = browser.page();
    page.route("**/-/status", route -> route.fulfill(new Route.FulfillOptions().setBody(status)));
    try {
      browser.open("cluster");
      var links = browser.link("Read about this condition");
      page.waitForCondition(() -> links.count() == conditions.size());
      var targets = links.all().stream().map(link -> link.getAttribute("href")).toList();
      assertEquals(conditions.size(), targets.stream().distinct().count());
      assertEquals(List.of(), dead(targets));
      try (var tab = page.context().waitForPage(links.first()::click)) {
        assertTrue(tab.locator("tr:target").innerText().contains(ConditionKind.values()[0].name()));
      }
    } finally {
      page.unrouteAll();
    }
  }

  /** Searches the manual that begins at this URL, which must load nothing from elsewhere. */
  void search(URI start) throws IOException {
    var foreign = new ArrayList<String>();
    var page = browser.page();
    Consumer<Request> check =
        request -> {
          if (!request.url().startsWith(start.toString()) && !request.url().startsWith("blob:")) {
            foreign.add(request.url());
          }
        };
    page.navigate("about:blank");
    page.onRequest(check);
    try {
      page.navigate(start + "concepts.html");
      var box = page.getByRole(AriaRole.TEXTBOX, new Page.GetByRoleOptions().setName("Search"));
      var results = page.locator(".md-search-result__link");
      for (var name : List.of("--cluster-id-file", "kms:ReEncryptFrom", "is older than the rest")) {
        box.fill(name);
        box.press("End");
        var best = URI.create(results.first().getAttribute("href"));
        assertTrue(
            Files.readString(site.resolve(start.relativize(best).getPath())).contains(name),
            name + " in " + best);
        box.clear();
        box.press("End");
        page.waitForCondition(() -> results.count() == 0);
      }
      box.pressSequentially("QUORUM_LOST");
      page.locator(".md-search-result a[href*='reference/health.html']").first().click();
      page.locator("tr#QUORUM_LOST").waitFor();
      page.locator("header .md-logo").click();
      page.waitForURL(url -> url.endsWith("/index.html"));
    } finally {
      page.offRequest(check);
    }
    assertEquals(List.of(), foreign);
  }

  /** Returns those of the console's links whose page or anchor the manual lacks. */
  private List<String> dead(List<String> links) throws IOException {
    var dead = new ArrayList<String>();
    for (var link : links) {
      var target = URI.create(link.replaceFirst("^manual/", ""));
      var file = site.resolve(target.getPath());
      var anchor = target.getFragment() == null ? "" : " id=\"" + target.getFragment() + '"';
      if (!Files.exists(file) || !Files.readString(file).contains(anchor)) {
        dead.add(link);
      }
    }
    return dead;
  }
}
