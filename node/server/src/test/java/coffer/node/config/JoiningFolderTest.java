package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.SuccessorIds;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JoiningFolderTest {
  private static final String LOST = "a".repeat(32);

  @TempDir private Path data;

  private String identify(Optional<String> predecessor) {
    JoiningFolder.identify(data, "zone1-az1", "c".repeat(32), () -> predecessor);
    return DataFolder.openUnlocked(data).nodeId();
  }

  @Test
  void idFollowsTheDrivesUntilTheNodeHasJoined() {
    var heir = identify(Optional.of(LOST));
    assertTrue(SuccessorIds.related(LOST, heir));
    assertEquals(heir, identify(Optional.of(LOST)));
    var stranger = identify(Optional.empty());
    assertFalse(
        SuccessorIds.related(LOST, stranger), "an attempt with the wrong drives leaves no claim");
    DataFolder.openUnlocked(data).save(new DataFolder.Place("one", 7350, false, false));
    assertEquals(stranger, identify(Optional.of(LOST)));
  }
}
