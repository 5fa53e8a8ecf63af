package coffer.node.index;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.index.database.EntryGuard.Readers;
import coffer.node.peer.level.Levels;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests from when on the leaders of a cluster encrypt their log entries. */
final class EntryReadersTest {
  @Test
  void newClusterHasNoPlainEntry() {
    assertEquals(Readers.ENCRYPTED, BoundRows.readers("region", Levels.NONE));
    assertEquals(Readers.UNKNOWN, BoundRows.readers("zone/zone1-az1", Levels.NONE));
    assertEquals(Readers.UNKNOWN, BoundRows.readers("objects", Levels.NONE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"region", "objects", "zone/zone1-az1"})
  void storedLevelDecides(String group) {
    assertEquals(Readers.PLAIN, BoundRows.readers(group, new Levels(5, Map.of("a", 6, "b", 5))));
    assertEquals(Readers.ENCRYPTED, BoundRows.readers(group, new Levels(6, Map.of("a", 6))));
    // A member whose folder was put back from a copy does not bring plain entries back.
    assertEquals(
        Readers.ENCRYPTED, BoundRows.readers(group, new Levels(6, Map.of("a", 6, "b", 5))));
  }
}
