package coffer.node.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.backup.format.Manifest;
import coffer.node.backup.place.FolderPlace;
import coffer.node.backup.service.NodeCall;
import coffer.node.peer.placement.Scope;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SavedGroupsTest {
  private static final Manifest.Group OBJECTS = new Manifest.Group("objects", List.of(), "region");

  private static Manifest withGroups(String... names) {
    return with(Stream.of(names).map(name -> new Manifest.Group(name, List.of())).toList(), false);
  }

  private static Manifest with(List<Manifest.Group> groups, boolean rotating) {
    return new Manifest(
        Manifest.versionOf(rotating),
        "b1",
        "2026-01-01T00:00:00Z",
        "c",
        "a",
        false,
        "",
        Map.of(),
        groups,
        0,
        0,
        List.of(),
        null,
        null,
        null,
        null);
  }

  @Test
  void manifestKeepsTheScopeOfGroupThatIsNotNamedLikeIt(@TempDir Path folder) throws IOException {
    var place = new FolderPlace(folder);
    with(List.of(OBJECTS), true).write(place, _ -> "seal");

    var read = Manifest.of(place, "b1");
    assertEquals(new Scope.Region(), SavedGroups.directory(read).groups().getFirst().scope());
    assertTrue(read.wasRotating());
  }

  /** Release 0.5.0 reads up to version 4. */
  @Test
  void backupIsClosedToReleasesThatCannotDecryptItsRows() {
    assertEquals(5, Manifest.versionOf(false));
    assertEquals(6, Manifest.versionOf(true));
    assertFalse(with(List.of(OBJECTS), false).wasRotating());
  }

  @Test
  void backupFailsWithoutGroupThatTheSavedRegionLists() throws IOException {
    var region = new NodeCall.Frozen(List.of(), "key", Map.of("objects", "region"));
    Backup.requireAllGroups(List.of("objects", "zone/a", "region"), region);
    assertEquals(
        "the group objects was added to the index as the backup began: start it again",
        assertThrows(
                IOException.class,
                () -> Backup.requireAllGroups(List.of("zone/a", "region"), region))
            .getMessage());
    Backup.requireAllGroups(List.of("region"), new NodeCall.Frozen(List.of(), "key", Map.of()));
  }

  @Test
  void objectsThatAnEarlierCommandHasSavedAreOfTheRegion() throws IOException {
    assertEquals(
        2, SavedGroups.directory(withGroups("objects", "region")).in(new Scope.Region()).size());
  }

  @Test
  void groupOfAnUnknownScopeIsRefusedByName() throws IOException {
    assertEquals(
        new Scope.Zone("a"),
        SavedGroups.directory(withGroups("zone/a", "region")).scopeOf("zone/a"));
    assertEquals(
        "backup b1 has the group other, which this release cannot restore",
        assertThrows(IOException.class, () -> SavedGroups.directory(withGroups("other", "region")))
            .getMessage());
  }
}
