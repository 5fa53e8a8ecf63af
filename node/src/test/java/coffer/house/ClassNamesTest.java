package coffer.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Tests of the classes that the lab and the rig name in strings. No compiler notices when one of
 * them moves, and a fault that finds no class does nothing.
 */
final class ClassNamesTest {
  private static final Pattern NAME =
      Pattern.compile("\"(coffer[./](?:node|kms|http|store)[./][\\w./]*[A-Z]\\w+)\"");

  @Test
  void namedClassesExist() throws IOException {
    var missing = new TreeSet<String>();
    for (var source : SourcesTest.sources()) {
      if (source.toString().contains("/src/main/")) {
        NAME.matcher(Files.readString(source))
            .results()
            .map(found -> found.group(1).replace('/', '.'))
            .filter(
                name ->
                    ClassNamesTest.class.getResource("/" + name.replace('.', '/') + ".class")
                        == null)
            .forEach(missing::add);
      }
    }
    assertEquals(Set.of(), missing);
  }
}
