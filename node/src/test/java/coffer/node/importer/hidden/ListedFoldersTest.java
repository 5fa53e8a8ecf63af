package coffer.node.importer.hidden;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.importer.hidden.ListedFolders.Folder;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ListedFoldersTest {
  private static List<Folder> folders(Stream<String> keys) {
    var found = new ArrayList<Folder>();
    var folders = new ListedFolders(found::add);
    keys.forEach(folders::add);
    folders.end();
    return found;
  }

  @Test
  void eachFolderComesOnceWithItsKeysAndSubfolders() {
    assertEquals(
        List.of(
            new Folder("b/c/d/", Set.of("2")),
            new Folder("b/c/", Set.of("d")),
            new Folder("b/", Set.of("1", "c", "e")),
            new Folder("", Set.of("a", "b__XLDIR__", "b", "b0"))),
        folders(Stream.of("a", "b/", "b/1", "b/c/d/2", "b/e", "b0")));
  }

  @Test
  void bucketWithoutListedKeysIsStillAFolder() {
    assertEquals(List.of(new Folder("", Set.of())), folders(Stream.of()));
  }

  @Test
  void largeFolderStopsGrowing() {
    var keys = IntStream.range(0, ListedFolders.ENTRIES_MAX + 9).mapToObj(Integer::toString);
    var folder = folders(keys).getFirst();
    assertTrue(folder.isTooLarge());
    assertEquals(ListedFolders.ENTRIES_MAX + 1, folder.entries().size());
  }
}
