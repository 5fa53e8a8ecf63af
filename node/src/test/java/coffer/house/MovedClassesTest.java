package coffer.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the table of moved classes, and of the script that applies it. */
final class MovedClassesTest {
  private static final Pattern NEW_NAME = Pattern.compile("(?m)\\| `([\\w.]+)` \\|$");

  @TempDir Path folder;

  @Test
  void newNamesExist() throws IOException {
    var page = Checkout.OWN.page("docs/reference/moved-classes.md").text();
    assertTrue(NEW_NAME.matcher(page).find());
    assertEquals(List.of(), missing(page));
  }

  @Test
  void classThatMovedAgainIsFound() {
    assertEquals(List.of("node.Gone"), missing("| `a.A` | `node.Main` |\n| `a.B` | `node.Gone` |"));
  }

  @Test
  void scriptRewritesEveryKindOfImportOnce() throws Exception {
    var source =
        Files.writeString(
            folder.resolve("App.java"),
            """
            import static coffer.http.acl.ObjectOwnership.NONE;
            import coffer.http.identity.ConfiguredIdentities.Account;
            import coffer.kms.policy.*;
            import coffer.kms.service.*;
            import java.security.Principal;
            record App(Decision a, Principal b, Empty c, coffer.http.logfile.Rotation d) {
              static String text = "Empty"; // Tag
            }
            """);

    assertEquals("changed App.java\nexit 0", rewrite("."));
    assertEquals(
        """
        import static coffer.store.acl.ObjectOwnership.NONE;
        import coffer.store.identity.ConfiguredIdentities.Account;
        import coffer.policy.Decision;
        import coffer.kms.service.*;
        import coffer.kms.operation.EmptyResponse;
        import java.security.Principal;
        record App(Decision a, Principal b, EmptyResponse c, coffer.logfile.Rotation d) {
          static String text = "Empty"; // Tag
        }
        """,
        Files.readString(source));
    assertEquals("exit 0", rewrite("."));
  }

  @Test
  void scriptKeepsEncodingAndLineEndsOfANamedFile() throws Exception {
    var text = "# für Pekko\r\nexecutor = \"coffer.node.dispatch.RequestExecutor\"\r\n";
    var file = Files.writeString(folder.resolve("app.conf"), text, StandardCharsets.ISO_8859_1);

    assertEquals("changed app.conf\nexit 0", rewrite("app.conf"));
    assertEquals(
        text.replace("node.", "node.runtime."),
        Files.readString(file, StandardCharsets.ISO_8859_1));
  }

  @Test
  void scriptFailsForRemovedClassesAndMissingFiles() throws Exception {
    Files.writeString(folder.resolve("App.java"), "import coffer.node.repair.BlobReferences;");

    assertEquals(
        "App.java: coffer.node.repair.BlobReferences has no public successor\nexit 1",
        rewrite("."));
    assertEquals("src: No such file or directory\nexit 1", rewrite("src"));
  }

  @Test
  void scriptFailsForWhatItCannotRewrite() throws Exception {
    Files.writeString(folder.resolve("App.kt"), "import coffer.kms.policy.*\n");
    assertEquals(".: no Java sources; name other files one by one\nexit 1", rewrite("."));
    assertEquals(
        "App.kt: import the classes of coffer.kms.policy one by one, and run this again\nexit 1",
        rewrite("App.kt"));
    Files.writeString(folder.resolve("App.java"), "class App {}", StandardCharsets.UTF_16);
    assertEquals("App.java: binary or UTF-16; convert it to UTF-8\nexit 1", rewrite("."));
  }

  @Test
  void classOfTheSamePackageHidesAWildcard() throws Exception {
    Files.writeString(folder.resolve("Decision.java"), "class Decision {}");
    var source =
        Files.writeString(
            folder.resolve("App.java"), "import coffer.kms.policy.*;record App(Decision a) {}");
    assertEquals("changed App.java\nexit 0", rewrite("."));
    assertEquals("record App(Decision a) {}", Files.readString(source));
  }

  private static List<String> missing(String page) {
    return NEW_NAME
        .matcher(page)
        .results()
        .map(row -> row.group(1))
        .filter(
            name ->
                MovedClassesTest.class.getResource("/coffer/" + name.replace('.', '/') + ".class")
                    == null)
        .toList();
  }

  private String rewrite(String path) throws Exception {
    var script = Checkout.OWN.root().resolve("deploy/bin/rewrite-imports").toString();
    var process =
        new ProcessBuilder(script, path)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return output + "exit " + process.waitFor();
  }
}
