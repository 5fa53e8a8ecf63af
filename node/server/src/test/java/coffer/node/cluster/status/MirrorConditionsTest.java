package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.folder.mirror.MirrorStatus;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MirrorConditionsTest {
  private static final List<Path> ONE = List.of(Path.of("/d1/mirror"));

  private static List<String> of(MirrorStatus status) {
    return MirrorConditions.of(status).map(one -> one.name() + " " + one.count()).toList();
  }

  @Test
  void enoughMirrorsAreNoCondition() {
    assertEquals(List.of(), of(new MirrorStatus(false, true, 0, List.of())));
    assertEquals(List.of(), of(new MirrorStatus(false, true, 0, ONE)));
    assertEquals(List.of(), of(new MirrorStatus(false, true, 1, ONE)));
  }

  @Test
  void lostDataFolderIsAWarningUntilItIsCurrent() {
    assertEquals(
        List.of("MIRRORS_MISSING 2", "RUNNING_FROM_MIRROR 1"),
        of(new MirrorStatus(true, false, 3, ONE)));
    assertEquals(List.of("DATA_FOLDER_RESTORED 1"), of(new MirrorStatus(true, true, 1, ONE)));
  }
}
