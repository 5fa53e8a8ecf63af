package coffer.node.storage.drive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import coffer.node.runtime.Folders;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.drive.DriveStatus.State;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests of which folders a start and an operator make drives of. */
final class DriveListTest extends DrivesFixture {

  private List<State> states() {
    return drives().status().stream().map(DriveStatus::state).toList();
  }

  @Test
  void knownDrivesThatAreMissingOrEmptyAreAdoptedOnlyByReplace() throws IOException {
    var ids = open("b", "c").status().stream().map(DriveStatus::id).toList();
    drives().close();
    Folders.delete(path("b"));
    unmount("c");
    Files.createDirectory(path("c/lost+found"));

    var drives = open("b", "c");
    assertEquals(List.of(State.SERVING, State.MISSING, State.EMPTY), states());
    assertEquals(FaultyHardware.SIZE, status("b").totalBytes());
    assertReadable(writeBlobs(4));
    assertFalse(Files.exists(path("b")));
    assertEquals(List.of(path("c/lost+found")), Folders.list(path("c")));
    assertRefused("run coffer drive replace", () -> drives.add(path("c")));
    assertRefused("cannot be moved", () -> drives.drain(ids.get(2)));
    assertRefused(
        "is the folder of drive", () -> drives.replace(ids.get(1), Optional.of(path("c"))));

    long seed = drive("c").seed();
    assertNotEquals(ids.get(2), drives.replace(path("c").toString(), Optional.empty()).id());
    drives.replace(ids.get(1), Optional.of(path("new b")));
    assertEquals(seed, drive("c").seed());

    open("b", "c");
    assertEquals(List.of(State.SERVING, State.SERVING, State.SERVING), states());
    assertFalse(Files.exists(path("b")));
    assertEquals(List.of(path("new b"), path("c")), KnownDrives.paths(path("data")));
  }

  @Test
  void drivesAreRecognizedAtOtherPaths() throws IOException {
    open("b", "c");
    var pieces = writeBlobs(10);
    var moved = status("b").id();
    drives().close();
    Files.move(path("b"), path("d"));
    Files.move(path("c"), path("b"));

    open("b", "d");
    assertEquals(moved, status("d").id());
    assertEquals(3, drives().drives());
    assertReadable(pieces);

    Files.move(path("d"), path("e"));
    awaitState("d", State.MISSING);
    assertEquals(moved, drives().add(path("e")).id());
    assertReadable(pieces);
  }

  @Test
  void startRefusesBadFoldersAndWritesNothing() throws IOException {
    Files.writeString(Files.createDirectory(path("photos")).resolve("cat.jpg"), "");
    Files.createDirectory(path("b"));
    Files.createSymbolicLink(path("link"), path("b"));
    new DriveIdentity("6".repeat(32), NODE, "01234567")
        .writeTo(Files.createDirectory(path("theirs")));

    assertRefused("contains cat.jpg", () -> open("b", "photos"));
    assertRefused("it is not a folder", () -> open("photos/cat.jpg"));
    assertRefused("belongs to store 666", () -> open("theirs"));
    assertRefused("the same folder", () -> open("b", "link"));
    assertRefused("inside the other", () -> open("b", "link/inner"));
    assertRefused("inside the other", () -> open("data/inner"));
    assertRefused("the same folder", () -> open("data"));
    assertEquals(List.of(), Folders.list(path("b")));
    assertEquals(List.of(), Folders.list(path("data")));
  }

  @Test
  void commandsRefuseWhatCannotBeDone() throws IOException {
    var drives = open();
    var data = path("data").toString();
    assertRefused("no other drive", () -> drives.drain(data));
    assertRefused("has no drive 1234", () -> drives.drain("1234"));
    assertRefused("inside the other", () -> drives.add(path("data/inner")));
    assertRefused("in service already", () -> drives.add(path("data")));
    assertFalse(set().isSeveral());

    var id = drives.add(path("b")).id();
    Files.createDirectory(path("copy"));
    Files.copy(path("b/drive"), path("copy/drive"));
    assertRefused("or a copy of it", () -> drives.add(path("copy")));
    assertRefused("is in service", () -> drives.replace(id, Optional.empty()));
    assertRefused("drain it first", () -> drives.forget(id));
    assertRefused("cannot be removed", () -> drives.forget(data));
    hardware.probeErrors.put(path("c"), "Read-only file system");
    assertRefused("Read-only file system", () -> drives.add(path("c")));
    assertEquals(List.of(State.SERVING, State.SERVING), states());
    assertRefused("both drive " + id, () -> open("b", "copy"));
  }

  @Test
  void addedDriveIsRememberedAndAForgottenOneIsNotAdoptedAgain() throws IOException {
    open("b").add(path("c"));
    unmount("b");
    awaitState("b", State.EMPTY);
    drives().forget(path("b").toString());

    var drives = open("b");
    assertEquals(
        List.of(path("data"), path("c")), drives.status().stream().map(DriveStatus::path).toList());
    assertEquals(List.of(), Folders.list(path("b")));
    drives.add(path("b"));
    assertEquals(3, open("b").drives());
  }

  @Test
  void dataFolderIsADriveLikeAnyOtherWhenTheNodeRunsFromAMirror() throws IOException {
    open("b");
    drives().close();
    Files.copy(path("data/drives"), Files.createDirectory(path("b/mirror")).resolve("drives"));
    Folders.delete(path("data"));

    var drives = open(setup("b/mirror", "b"), false);
    assertEquals(List.of(State.MISSING, State.SERVING), states());
    assertReadable(writeBlobs(4));
    assertFalse(Files.exists(path("data")));

    var id = status("data").id();
    assertRefused("at its own path", () -> drives.replace(id, Optional.of(path("c"))));
    assertEquals(State.SERVING, drives.replace(id, Optional.empty()).state());
  }

  @Test
  void nodeThatIsBackAtOneDriveMakesNoStoreInAnEmptyMountPoint() throws IOException {
    openSettled("b").drain(path("b").toString());
    awaitState("b", State.DRAINED);
    drives().forget(path("b").toString());
    open();
    assertFalse(set().isSeveral());
    drives().close();
    unmount("data/chunks");

    open();
    assertEquals(List.of(State.EMPTY), states());
    assertEquals(List.of(), Folders.list(path("data/chunks")));
  }

  @Test
  void damagedListIsReadFromItsCopyOrRefusedAndALostOneIsMadeAgain() throws IOException {
    // The end of filling rewrites the list, and a stop at that moment leaves it without a copy.
    openSettled("b");
    var pieces = writeBlobs(6);
    drives().close();
    var list = path("data/drives");
    var damaged = Files.readString(list).replace("drive.1", "drive.2");
    Files.writeString(list, damaged);

    open();
    assertEquals(State.SERVING, status("b").state());
    drives().close();

    Files.writeString(list, damaged);
    Files.delete(path("data/drives.copy"));
    assertRefused("its checksum does not match", () -> open("b"));
    Files.delete(list);
    open("b");
    assertReadable(pieces);
  }

  @Test
  void frozenDrivesAreOnlyRead() {
    open("b");
    var pieces = writeBlobs(2);
    guard =
        new DriveGuard() {
          @Override
          public boolean isFrozen() {
            return true;
          }
        };
    var drives = open("b");

    assertEquals(Kind.CLOSED, failure(drives.delete(pieces)));
    assertEquals(Kind.CLOSED, failure(drives.deleteAll(pieces)));
    assertEquals(Kind.CLOSED, failure(send(drives.replace(pieces.getFirst(), length()))));
    assertReadable(pieces);
  }
}
