package coffer.node.storage.drive;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import coffer.node.peer.placement.PieceId;
import coffer.node.runtime.Folders;
import coffer.node.runtime.LiveFolder;
import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.drive.DriveStatus.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests of drives that go away, hang or fail while the node runs. */
final class DriveFaultsTest extends DrivesFixture {

  private List<String> on(String drive, List<String> pieces) {
    return pieces.stream().filter(piece -> holders(piece).contains(drive)).toList();
  }

  private List<String> spread(String drive) {
    var pieces = new ArrayList<>(writeBlobs(8));
    for (var lane : List.of(BlobId.Lane.FILE, BlobId.Lane.PACKED)) {
      pieces.add(newBlob(lane));
      plant(pieces.getLast(), drive);
    }
    return pieces;
  }

  @Test
  void unmountedDriveIsLeftOutAndNeverWrittenToUntilItIsBack() throws IOException {
    impatient(Duration.ofSeconds(60));
    var drives = openSettled("b");
    var pieces = spread("b");
    var away = on("b", pieces);
    var store = Objects.requireNonNull(drive("b").open());
    var changes = new AtomicInteger();
    drives.onServiceChange(changes::incrementAndGet);

    unmount("b");
    // As a write that arrives before the drive is missed.
    send(store.disk.begin(newBlob(BlobId.Lane.FILE), length())).handle((_, _) -> true).join();
    store
        .disk
        .delete(pieces.subList(pieces.size() - 1, pieces.size()))
        .handle((_, _) -> true)
        .toCompletableFuture()
        .join();
    pieces.removeLast();
    awaitState("b", State.EMPTY);
    store.closed.join();

    assertEquals(List.of(1, 1, 1), List.of(changes.get(), drives.drives(), drives.drivesAbsent()));
    assertEquals(pieces.size() + 1 - away.size(), drives.catalogue().totals().blobs());
    assertEquals(List.of(), DriveSet.await(drives.pieces(away)));
    assertEquals(Kind.CLOSED, failure(drives.read(away.getFirst(), 0)));
    assertReadable(writeBlobs(6));
    assertEquals(List.of(), Folders.list(path("b")));

    mount("b");
    awaitState("b", State.SERVING);
    assertReadable(pieces);
    assertEquals(0, drives.drivesAbsent());
  }

  @Test
  void storeOfAnotherNodeInADrivesPlaceStaysUntouched() throws IOException {
    open("b");
    writeBlobs(6);
    var store = Objects.requireNonNull(drive("b").open());
    Files.createDirectories(path("other/chunks/db"));
    // RocksDB deletes tables that it does not know when it closes.
    var table = Files.writeString(path("other/chunks/db/000001.sst"), "theirs");
    new DriveIdentity(STORE, "b".repeat(32), "01234567").writeTo(path("other"));

    Files.move(path("b"), path("b-away"));
    Files.move(path("other"), path("b"));
    awaitState("b", State.FOREIGN);
    store.closed.join();

    assertEquals("it belongs to node " + "b".repeat(32), status("b").reason());
    try (var files = LiveFolder.walk(path("b"))) {
      assertEquals(
          Set.of(
              path("b/drive"),
              path("b/drive.copy"),
              path("b").resolve(path("other").relativize(table))),
          files.filter(Files::isRegularFile).collect(Collectors.toSet()));
    }
  }

  @Test
  void stalledDriveHoldsUpNothingElse() {
    impatient(Duration.ofSeconds(60));
    standalone = false;
    var drives = openSettled("b", "c");
    var pieces = spread("b");
    var stuck = on("b", pieces);
    pieces.removeAll(stuck);
    var astray =
        Stream.generate(() -> newBlob(BlobId.Lane.FILE))
            .filter(id -> set().choice().home(PieceId.parse(id)).equals(drive("b")))
            .findAny()
            .orElseThrow();
    plant(astray, "c");
    pieces.add(astray);

    hardware.hang(path("b"));
    var waiting = drives.readVerified(stuck.getFirst(), 0).toCompletableFuture();
    assertReadable(pieces);
    assertEquals(pieces.size(), DriveSet.await(drives.pieces(pieces)).size());
    assertEquals(1, drives.drivesAbsent());
    assertReadable(writeBlobs(8));
    send(drives.replace(copy(astray, 1), length())).join();
    assertEquals(List.of("data"), holders(copy(astray, 1)));
    assertFalse(waiting.isDone());

    hardware.release();
    assertArrayEquals(content(stuck.getFirst()), waiting.join());
    await(() -> drives.drivesAbsent() == 0);
  }

  /** Starts a copy on each of three drives. */
  private List<CompletableFuture<Void>> sendCopies(Drives drives) {
    var blob = newBlob(BlobId.Lane.FILE);
    return Stream.of(blob, copy(blob, 1), copy(blob, 2))
        .map(piece -> send(drives.receive(piece, length())))
        .toList();
  }

  private static long refused(List<CompletableFuture<Void>> writes) {
    return writes.stream().filter(CompletableFuture::isCompletedExceptionally).count();
  }

  @Test
  void requestsLeaveOutADriveThatLagsBehindTheOthers() {
    impatient(Duration.ofSeconds(60));
    var drives = openSettled("b", "c");
    var stuck = on("b", spread("b")).getFirst();
    hardware.hang(path("b"));
    var early = sendCopies(drives);
    var read = drives.read(stuck, 0).toCompletableFuture();
    await(() -> refused(sendCopies(drives)) == 1 && refused(early) == 1 && read.isDone());
    assertEquals(Kind.CLOSED, failure(read));
    assertEquals(State.SERVING, status("b").state());

    hardware.release();
    await(() -> !Objects.requireNonNull(drive("b").open()).lags());
    sendCopies(drives).forEach(CompletableFuture::join);
  }

  @Test
  void uploadsWaitWhileAllDrivesAreSlow() {
    impatient(Duration.ofSeconds(60));
    var drives = openSettled("b", "c");
    Stream.of("data", "b", "c").map(this::path).forEach(hardware::hang);
    var writes = sendCopies(drives);
    await(() -> set().inService().stream().allMatch(OpenDrive::isSlow));
    var later = sendCopies(drives);
    hardware.release();
    writes.forEach(CompletableFuture::join);
    later.forEach(CompletableFuture::join);
  }

  @Test
  void hungDriveFailsItsCallsAndBlocksNeitherCatalogueNorStop() {
    impatient(Duration.ofSeconds(2));
    var drives = openSettled("b");
    var pieces = spread("b");
    var stuck = on("b", pieces);
    var blob = newBlob(BlobId.Lane.FILE);
    var writers = List.of(drives.begin(blob, length()), drives.begin(copy(blob, 1), length()));

    hardware.hang(path("b"));
    var writes =
        writers.stream().map(writer -> send(writer).handle((_, no) -> no == null)).toList();
    var read = drives.read(stuck.getFirst(), 0);
    assertEquals(2, drives.status().size());
    drives.catalogue().digests();

    assertEquals(State.HUNG, status("b").state());
    assertEquals(Kind.CLOSED, failure(read));
    assertEquals(1, writes.stream().filter(CompletableFuture::join).count());
    assertTimeoutPreemptively(Duration.ofSeconds(10), drives::close);
  }

  @Test
  void driveThatHangsAtTheStartJoinsWhenItAnswers() throws IOException, InterruptedException {
    open("b");
    var pieces = spread("b");
    drives().close();
    var identity = Files.readAllBytes(path("b/drive"));
    Files.move(path("b/drive"), path("identity"));
    assertEquals(0, new ProcessBuilder("mkfifo", path("pipe").toString()).start().waitFor());
    Files.createLink(path("b/drive"), path("pipe"));

    impatient(Duration.ofSeconds(60));
    open("b");
    assertEquals(State.HUNG, status("b").state());
    assertReadable(writeBlobs(2));

    Files.move(path("identity"), path("b/drive"), StandardCopyOption.ATOMIC_MOVE);
    Files.write(path("pipe"), identity);
    awaitState("b", State.SERVING);
    assertReadable(pieces);
  }

  @Test
  void probeTellsReadOnlyFromFailingAndFromFull() {
    impatient(Duration.ofSeconds(60));
    open("b", "c");
    hardware.probeErrors.put(path("data"), "No space left on device");
    hardware.probeErrors.put(path("b"), "Read-only file system");
    hardware.probeErrors.put(path("c"), "Input/output error");
    awaitState("b", State.READ_ONLY);
    awaitState("c", State.FAILING);
    assertEquals(State.SERVING, status("data").state());
    assertReadable(writeBlobs(4));

    hardware.probeErrors.clear();
    awaitState("b", State.SERVING);
    awaitState("c", State.SERVING);
  }

  @Test
  void errorsOfManyPiecesTakeADriveOutAndThoseOfOneDoNot() {
    var drives = openSettled("b");
    var states = new ConcurrentLinkedQueue<State>();
    drives.onServiceChange(() -> states.add(status("b").state()));
    hardware.failing.add(path("b"));
    var piece = newBlob(BlobId.Lane.FILE);
    for (int count = 0; count < 2 * Drive.FAILED_PIECES_MAX; count++) {
      assertEquals(Kind.FAILED, failure(drives.read(piece, 0)));
    }
    assertEquals(List.of(), List.copyOf(states));
    assertEquals(2 * Drive.FAILED_PIECES_MAX, status("b").errors());

    for (int count = 1; count < Drive.FAILED_PIECES_MAX; count++) {
      failure(drives.read(newBlob(BlobId.Lane.FILE), 0));
    }
    assertEquals(State.FAILING, states.peek());
  }

  @Test
  void driveWithADamagedDatabaseServesAllItsPieces() throws IOException {
    openSettled("b");
    var pieces = spread("b");
    drives().close();
    Files.delete(path("b/chunks/db/CURRENT"));

    open("b");
    awaitState("b", State.SERVING);
    assertReadable(pieces);
  }

  @Test
  void readOnlyDriveIsASourceButNoRedundancyAlsoAfterARestart() {
    impatient(Duration.ofSeconds(60));
    openSettled("b");
    var pieces = on("b", spread("b"));
    hardware.probeErrors.put(path("b"), "Read-only file system");
    awaitState("b", State.READ_ONLY);
    assertReadable(pieces);

    var drives = open("b");
    awaitState("b", State.READ_ONLY);
    assertReadable(pieces);
    await(() -> DriveSet.await(drives.pieces(pieces)).size() == pieces.size());
    assertEquals(List.of(), DriveSet.await(drives.piecesInService(pieces)));
    assertArrayEquals(new int[pieces.size()], DriveSet.await(drives.held(pieces)));
    send(drives.replace(pieces.getFirst(), length())).join();
    assertEquals(List.of("data"), holders(pieces.getFirst()));

    hardware.probeErrors.clear();
    awaitState("b", State.SERVING);
    assertReadable(pieces);
  }
}
