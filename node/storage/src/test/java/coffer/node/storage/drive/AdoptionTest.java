package coffer.node.storage.drive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.SuccessorIds;
import coffer.node.runtime.LockFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AdoptionTest {
  private static final String STORE = "c".repeat(32);
  private static final String LOST = "a".repeat(32);
  private static final String HEIR = SuccessorIds.successorOf(LOST);

  @TempDir private Path top;

  private Path drive(String name, String store, String node, String id) throws IOException {
    new DriveFolder(top.resolve(name), false).stamp(new DriveIdentity(store, node, id));
    return top.resolve(name);
  }

  private void check(Path... drives) {
    new Adoption(List.of(drives), STORE).requireUsable(top.resolve("data"), HEIR);
  }

  private void assertRefused(String reason, Path... drives) {
    var message = assertThrows(DriveException.class, () -> check(drives)).getMessage();
    assertTrue(message.contains(reason), message);
  }

  @Test
  void driveKeepsItsIdAndAnInterruptedAdoptionGoesOn() throws IOException {
    var one = drive("one", STORE, LOST, "00000001");
    var two = drive("two", STORE, LOST, "00000002");
    Adoption.transfer(one, HEIR);
    check(one, two, top.resolve("new"));
    assertEquals(Optional.of(new DriveIdentity(STORE, HEIR, "00000001")), DriveIdentity.in(one));
    assertEquals(
        Map.of(one, HEIR, two, LOST),
        new Adoption(List.of(one, two, top.resolve("new")), STORE).owners());
  }

  @Test
  void whatTheStartWouldRefuseIsRefusedBeforehand() throws IOException {
    var own = drive("own", STORE, LOST, "00000001");
    assertRefused("belongs to store", own, drive("alien", "d".repeat(32), LOST, "00000002"));
    assertRefused("belongs to node", own, drive("other", STORE, "b".repeat(32), "00000002"));
    assertRefused("is a copy of", own, drive("copy", STORE, LOST, "00000001"));
    assertRefused("the same folder", own, Files.createSymbolicLink(top.resolve("link"), own));
    assertRefused("not a folder", Files.createFile(top.resolve("file")));
    try (var _ = LockFile.tryLock(own.resolve("lock")).orElseThrow()) {
      assertRefused("still in use", own);
      assertThrows(DriveException.class, () -> Adoption.transfer(own, HEIR));
    }
    assertEquals(LOST, DriveIdentity.in(own).orElseThrow().node());
  }
}
