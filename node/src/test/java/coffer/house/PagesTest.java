package coffer.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every page can be found, and every reference to a page leads somewhere. */
final class PagesTest {
  private static final String INDEX = "docs/README.md";
  private static final String DECISIONS = "docs/design/decisions/";
  private static final Pattern PAGE_NAME = Pattern.compile("\\bdocs/[\\w/-]+\\.md(#[\\w-]+)?");

  @TempDir Path folder;

  @Test
  void linksHaveValidTargets() throws IOException {
    assertFalse(Checkout.OWN.page("README.md").links().isEmpty());
    assertEquals(List.of(), brokenLinks(Checkout.OWN));
  }

  @Test
  void linksToMissingPagesAndHeadingsAreFound() throws IOException {
    var checkout =
        new Checkout(folder)
            .with("README.md", "[a](docs/a.md#the-root-key) [b](docs/b.md) [c](docs/a.md#comment)")
            .with("docs/a.md", "# The `root` key\n```\n# comment\n[example](none.md)\n```\n");

    assertEquals(
        List.of("README.md -> docs/b.md", "README.md -> docs/a.md#comment"), brokenLinks(checkout));
  }

  @Test
  void everyPageIsInAnIndex() throws IOException {
    assertEquals(List.of(), unlisted(Checkout.OWN));
  }

  @Test
  void unlistedPagesAndDecisionsAreFound() throws IOException {
    var checkout =
        new Checkout(folder)
            .with(INDEX, "[a](guide/a.md#top) [decisions](design/decisions/README.md)")
            .with("docs/guide/a.md", "[b](b.md)")
            .with("docs/guide/b.md", "")
            .with(DECISIONS + "README.md", "[1](0001.md)")
            .with(DECISIONS + "0001.md", "")
            .with(DECISIONS + "0002.md", "");

    assertEquals(List.of(DECISIONS + "0002.md", "docs/guide/b.md"), unlisted(checkout));
  }

  @Test
  void productNamesExistingPages() throws IOException {
    assertFalse(mentions(Checkout.OWN).isEmpty());
    assertEquals(List.of(), brokenMentions(Checkout.OWN));
  }

  @Test
  void missingPagesInCodeScriptsAndAlertRulesAreFound() throws IOException {
    var checkout =
        new Checkout(folder)
            .with("docs/a.md", "# Alerts\n")
            .with("deploy/alerts.yml", "runbook: docs/a.md#alerts\nrunbook: docs/a.md#alarms")
            .with("deploy/bin/start", "echo 'See docs/b.md.'")
            .with("deploy/target/stale", "docs/c.md")
            .with("node/src/main/java/Help.java", "\"docs/a.md, docs/d.md\"");

    assertEquals(
        List.of(
            new Mention("deploy/alerts.yml", "docs/a.md#alarms"),
            new Mention("deploy/bin/start", "docs/b.md"),
            new Mention("node/src/main/java/Help.java", "docs/d.md")),
        brokenMentions(checkout));
  }

  private static List<String> brokenLinks(Checkout checkout) throws IOException {
    var broken = new ArrayList<String>();
    for (var page : checkout.pages()) {
      for (var link : page.links()) {
        if (!page.resolves(link)) {
          broken.add(checkout.name(page.file()) + " -> " + link);
        }
      }
    }
    return broken;
  }

  private static List<String> unlisted(Checkout checkout) throws IOException {
    var unlisted = new ArrayList<String>();
    for (var file : checkout.files("docs")) {
      var name = checkout.name(file);
      if (Page.isPage(file) && !name.equals(INDEX)) {
        var index = checkout.page(indexOf(name));
        if (index.links().stream().map(index::target).noneMatch(file::equals)) {
          unlisted.add(name);
        }
      }
    }
    return unlisted;
  }

  private static String indexOf(String page) {
    var decisions = DECISIONS + "README.md";
    return page.startsWith(DECISIONS) && !page.equals(decisions) ? decisions : INDEX;
  }

  /** A page, perhaps with an anchor, that a file other than a page or a test names. */
  private record Mention(String file, String page) {}

  private static List<Mention> mentions(Checkout checkout) throws IOException {
    var found = new ArrayList<Mention>();
    for (var file : checkout.files("kms-actor", "http-api", "node", "deploy", ".ci")) {
      var name = checkout.name(file);
      if (!Page.isPage(file) && !name.contains("/src/test/")) {
        // Any bytes are valid in this charset, and some of the files are images.
        PAGE_NAME
            .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
            .results()
            .forEach(page -> found.add(new Mention(name, page.group())));
      }
    }
    return found;
  }

  private static List<Mention> brokenMentions(Checkout checkout) throws IOException {
    var top = checkout.page("README.md");
    var broken = new ArrayList<Mention>();
    for (var mention : mentions(checkout)) {
      if (!top.resolves(mention.page())) {
        broken.add(mention);
      }
    }
    return broken;
  }
}
