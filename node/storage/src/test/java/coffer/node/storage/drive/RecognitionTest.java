package coffer.node.storage.drive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.storage.drive.DriveStatus.State;
import coffer.node.storage.drive.KnownDrive.Role;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RecognitionTest {
  private static final Path DATA = Path.of("/data");
  private static final Path ONE = Path.of("/one");
  private static final Path TWO = Path.of("/two");
  private static final Finding EMPTY = Finding.fault(State.EMPTY, "empty");
  private static final Finding HUNG = Finding.fault(State.HUNG, "silent");

  private static KnownDrive known(String id, Path path) {
    return new KnownDrive(id, id, Role.ACTIVE, 1, path);
  }

  private static Finding drive(String id) {
    return new Finding(State.SERVING, "", Optional.of(id));
  }

  private static Recognition of(
      List<KnownDrive> remembered, List<Path> configured, Finding one, Finding two) {
    var seen = Map.of(ONE, new Recognition.Seen(ONE, one), TWO, new Recognition.Seen(TWO, two));
    return Recognition.of(remembered, configured, seen, DATA);
  }

  @Test
  void absentDriveGetsThePathThatTheOneInItsPlaceHasLeft() {
    var found = of(List.of(known("a", ONE), known("b", TWO)), List.of(ONE, TWO), EMPTY, drive("a"));
    assertEquals(
        new Recognition(List.of(known("a", TWO), known("b", ONE)), List.of(), List.of()), found);
  }

  @Test
  void mountPointThatADriveHasLeftIsNotAdopted() {
    var found = of(List.of(known("a", ONE)), List.of(ONE, TWO), EMPTY, drive("a"));
    assertEquals(List.of(), found.adopted());
    assertEquals(List.of(known("a", TWO), known("a", ONE).as(Role.FORGOTTEN)), found.known());
    assertEquals(found, of(found.known(), List.of(ONE, TWO), EMPTY, drive("a")));
  }

  @Test
  void copyInTheSettingsTakesThePlaceOfItsOriginal() {
    var found = of(List.of(known("a", ONE)), List.of(TWO), drive("a"), drive("a"));
    assertEquals(List.of(known("a", TWO)), found.known());
  }

  @Test
  void replacementThatAnOldListLacksIsRecognized() {
    var found = of(List.of(known("a", ONE)), List.of(ONE), drive("c"), EMPTY);
    assertEquals(List.of(known("a", ONE).succeededBy("c", ONE)), found.known());
  }

  @Test
  void silentFolderIsRefusedUnlessItMayBeAKnownDrive() {
    var remembered = List.of(known("a", ONE));
    assertEquals(1, of(remembered, List.of(TWO), EMPTY, HUNG).ignored().size());
    assertThrows(DriveException.class, () -> of(remembered, List.of(TWO), drive("a"), HUNG));
  }
}
