package coffer.node.importer.hidden;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class GlobsTest {
  private static List<String> patterns(Stream<String> keys) {
    var patterns = new ArrayList<String>();
    var globs = new Globs(patterns::add);
    keys.forEach(globs::add);
    globs.end();
    return patterns;
  }

  @Test
  void onlyAFolderWithoutSubfoldersTakesAWildcard() {
    assertEquals(List.of("*"), patterns(Stream.of("a", "b", "c/")));
    assertEquals(
        List.of("a", "b/1", "b/c/*", "b/d", "e/*"),
        patterns(Stream.of("a", "b/1", "b/c/1", "b/c/2", "b/d", "e/1")));
  }

  @Test
  void wildcardsInKeysAreEscaped() {
    assertEquals(List.of("[\\*][\\[]/*", "a[\\?]"), patterns(Stream.of("*[/1", "a?")));
  }

  @Test
  void backslashShowsInThePatternOfItsKey() {
    assertEquals(
        List.of(false, true, true),
        patterns(Stream.of("a/1?", "a/2\\", "b\\/1", "b\\/2")).stream()
            .map(Globs::hasBackslash)
            .toList());
  }

  @Test
  void largeFolderIsSearchedKeyByKey() {
    var keys = IntStream.rangeClosed(0, Globs.KEYS_MAX).mapToObj(number -> "f/" + number).toList();
    assertEquals(keys, patterns(keys.stream()));
  }
}
