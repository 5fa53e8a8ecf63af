package coffer.node.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.backup.format.Manifest;
import coffer.node.peer.placement.Scope;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SavedGroupsTest {
  private static Manifest withGroups(String... names) {
    var groups = Stream.of(names).map(name -> new Manifest.Group(name, List.of())).toList();
    return new Manifest(
        Manifest.VERSION,
        "b1",
        "",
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
        null);
  }

  @Test
  void groupOfAnUnknownScopeIsRefusedByName() throws IOException {
    assertEquals(
        new Scope.Zone("a"),
        SavedGroups.directory(withGroups("zone/a", "region")).scopeOf("zone/a"));
    assertEquals(
        "backup b1 has the group objects, which this release cannot restore",
        assertThrows(
                IOException.class, () -> SavedGroups.directory(withGroups("objects", "region")))
            .getMessage());
  }
}
