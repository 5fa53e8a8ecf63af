package coffer.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual names releases by number. */
final class PageContentTest {
  private static final String UPGRADE = "docs/operate/upgrade.md";
  private static final Pattern TABLE_OF_RELEASES =
      Pattern.compile("(?m)^## Releases\n(?:(?![#|]).*\n)*(?:\\|.*\n)+");

  /** A word that is called a commit or given to Git. This also finds hashes of digits alone. */
  private static final Pattern NAMED_HASH =
      Pattern.compile("(?:\\b[Cc]ommits?|\\bgit [a-z -]+) `?([0-9a-f]{7,40})\\b");

  /** A word of the usual length of a hash, with digits and letters, that is no part of a UUID. */
  private static final Pattern BARE_HASH =
      Pattern.compile(
          "(?<![\\w-])(?!ed25519)(?=\\w*\\d)(?=\\w*[a-f])([0-9a-f]{7,12}|[0-9a-f]{40})(?![\\w-])");

  @TempDir Path folder;

  @Test
  void onlyTheTableOfReleasesNamesCommits() throws IOException {
    assertEquals(List.of(), commits(Checkout.OWN));
  }

  @Test
  void commitsOutsideTheTableOfReleasesAreFound() throws IOException {
    var table = "## Releases\n\nText.\n\n| release | commit |\n|---|---|\n| 0.1.0 | 1111aaa |\n";
    var checkout =
        new Checkout(folder)
            .with("CHANGELOG.md", table)
            .with("deploy/README.md", "```\ngit checkout 2222bbb\n```\n")
            .with("docs/a.md", "Commit 33333333 was faster (`4444ccc`).")
            .with(UPGRADE, table + "\n| other | table |\n|---|---|\n| x | 5555ddd |\n");

    assertEquals(
        List.of(
            "CHANGELOG.md: 1111aaa",
            "deploy/README.md: 2222bbb",
            "docs/a.md: 33333333",
            "docs/a.md: 4444ccc",
            UPGRADE + ": 5555ddd"),
        commits(checkout));
  }

  @Test
  void numbersWordsAndIdsAreNoCommits() throws IOException {
    var text =
        """
        1000000 objects were defaced with ed25519, the constant 9e3779b97f4a7c15
        and the key 1234abcd-12ab-34cd-56ef-1234567890ab.
        ```
        node zone1-az1/5f0c2a91
        ```
        """;

    assertEquals(List.of(), commits(new Checkout(folder).with("README.md", text)));
  }

  private static List<String> commits(Checkout checkout) throws IOException {
    var found = new ArrayList<String>();
    for (var page : checkout.pages()) {
      var name = checkout.name(page.file());
      var text =
          name.equals(UPGRADE)
              ? TABLE_OF_RELEASES.matcher(page.text()).replaceFirst("")
              : page.text();
      // The output in examples has ids of nodes, which look like hashes.
      Stream.concat(
              NAMED_HASH.matcher(text).results(),
              BARE_HASH.matcher(Page.withoutExamples(text)).results())
          .map(hash -> name + ": " + hash.group(1))
          .distinct()
          .forEach(found::add);
    }
    return found;
  }
}
