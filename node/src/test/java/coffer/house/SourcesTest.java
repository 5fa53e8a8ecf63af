package coffer.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests of names and nullness annotations of the sources. */
final class SourcesTest {
  static final Path CHECKOUT = checkout();

  /** Exceptions: the JDK's names for sources of keys and trust in TLS. */
  private static final Pattern JSSE = Pattern.compile("(Key|Trust)Manager(?=\\.java$)");

  private static final Set<String> WORDS_THAT_NAME_NOTHING =
      Set.of("util", "utils", "common", "helper", "helpers", "manager", "impl");

  private static Path checkout() {
    var here = Path.of("").toAbsolutePath();
    return Files.exists(here.resolve("kms-actor")) ? here : here.resolveSibling("");
  }

  static List<Path> sources() throws IOException {
    return Checkout.OWN.files("kms-actor", "http-api", "node", "deploy").stream()
        .filter(file -> file.toString().endsWith(".java"))
        .toList();
  }

  @Test
  void genericNamesAreNotUsed() throws IOException {
    var wrong = new ArrayList<String>();
    for (var file : sources()) {
      for (var part : CHECKOUT.relativize(file)) {
        var name = JSSE.matcher(part.toString()).replaceFirst("");
        var words = name.replaceAll("([a-z])([A-Z])", "$1 $2").toLowerCase(Locale.ROOT);
        for (var word : words.split("[^a-z]+")) {
          if (WORDS_THAT_NAME_NOTHING.contains(word)) {
            wrong.add(CHECKOUT.relativize(file) + ": " + word);
          }
        }
      }
    }
    assertEquals(List.of(), wrong);
  }

  @Test
  void everyPackageDeclaresNullness() throws IOException {
    var wrong = new ArrayList<String>();
    for (var file : sources()) {
      var folder = file.resolveSibling("");
      if (folder.toString().contains("/src/main/java/")
          && !Files.exists(folder.resolve("package-info.java"))) {
        wrong.add(CHECKOUT.relativize(folder).toString());
      }
    }
    assertEquals(List.of(), wrong.stream().distinct().toList());
  }
}
