package coffer.node.storage.drive;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.partition.MemoryCatalogue;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.PieceId;
import coffer.node.runtime.Folders;
import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.disk.Disk;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.drive.DriveStatus.State;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests of where pieces go, and of how they are found. */
final class DrivePlacementTest extends DrivesFixture {

  @Test
  void oneDriveKeepsNoListAndIsNeverTakenOut() throws IOException {
    var drives = open();
    var blobs = writeBlobs(2);
    hardware.probeErrors.put(path("data"), "Input/output error");

    assertReadable(blobs);
    assertEquals(List.of(), List.copyOf(hardware.calls));
    assertEquals(List.of(path("data/chunks")), Folders.list(path("data")));
    assertFalse(Files.exists(path("data/chunks/drive")));
    assertEquals(State.SERVING, status("data").state());
    assertEquals(2, status("data").pieces());
    assertEquals(Kind.CLOSED, failure(send(drives.begin(copy(blobs.getFirst(), 1), length()))));
  }

  @Test
  void oneDriveTakesASecondShardOnlyInPlaceOfASurplusOne() {
    var drives = open();
    var blob = newBlob(BlobId.Lane.FILE);
    var surplus = Set.of(write(shard(blob, 0)));

    assertEquals(Kind.CLOSED, failure(send(drives.receive(shard(blob, 1), length()))));
    assertEquals(0, drives.vacancies(shard(blob, 1), Set.of()));
    assertEquals(1, drives.vacancies(shard(blob, 1), surplus));
    send(drives.replace(shard(blob, 1), length(), surplus)).join();
    assertReadable(List.of(shard(blob, 1)));
  }

  @Test
  void siblingsGetDifferentDrivesWithoutALookupAndAreFoundAtOnce() {
    var drives = openSettled("b", "c");
    var pieces = new ArrayList<String>();
    for (int count = 0; count < 5; count++) {
      var blob = newBlob(BlobId.Lane.FILE);
      var siblings = List.of(shard(blob, 2), shard(blob, 0), shard(blob, 1));
      var writes = siblings.stream().map(id -> send(drives.begin(id, length()))).toList();
      writes.forEach(CompletableFuture::join);
      assertEquals(3, siblings.stream().map(this::holders).distinct().count());
      pieces.addAll(siblings);
    }
    assertEquals(Set.of("append", "finish"), Set.copyOf(hardware.calls));

    hardware.calls.clear();
    assertReadable(pieces);
    assertEquals(pieces.size(), hardware.calls.size());
  }

  @Test
  void siblingsFromBeforeARestartAreLookedUp() {
    standalone = false;
    open("b");
    var blobs = writeBlobs(8);
    var drives = open("b");

    for (var blob : blobs) {
      assertEquals(1, drives.vacancies(copy(blob, 1), Set.of()));
      send(drives.receive(copy(blob, 1), length())).join();
      assertNotEquals(holders(blob), holders(copy(blob, 1)));
      assertEquals(Kind.CLOSED, failure(send(drives.replace(copy(blob, 2), length()))));
      assertFalse(drives.isOpen(blob));
      assertReadable(List.of(blob, copy(blob, 1)));
    }
  }

  @Test
  void secondWriterIsRefusedAndChangesNothing() {
    var drives = open("b");
    var piece = copy(newBlob(BlobId.Lane.FILE), 1);
    var first = drives.begin(piece, length());
    var second = drives.replace(piece, length());

    assertEquals(Kind.BUSY, failure(send(second)));
    second.abandon();
    assertTrue(drives.isOpen(piece) && drives.isOpen(PieceId.blobOf(piece)));
    send(first).join();
    assertFalse(drives.isOpen(piece));
    assertTrue(drives.mayBeNew(piece));
    assertReadable(List.of(piece));
  }

  @Test
  void pieceAwayFromItsHomeIsFoundAndNeverWrittenTwice() throws IOException {
    var drives = openSettled("b", "c");
    for (var drive : List.of("data", "b", "c")) {
      var piece = newBlob(BlobId.Lane.FILE);
      set().claims.forgetUntil(LocalBlobs.millisOf(piece));
      plant(piece, drive);
      assertReadable(List.of(piece));

      var late = drives.receive(piece, length());
      send(late).join();
      late.abandon();
      await(() -> !Objects.requireNonNull(drive(drive).open()).disk.isWriting());
      assertEquals(List.of(drive), holders(piece));

      damage(piece, drive, true);
      assertEquals(Kind.DAMAGED, failure(drives.readVerified(piece, 0)));
      send(drives.replace(piece, length())).join();
      assertEquals(1, holders(piece).size());
      assertReadable(List.of(piece));
    }
    assertEquals(Kind.MISSING, failure(drives.read(newBlob(BlobId.Lane.FILE), 0)));
  }

  @Test
  void catalogueIsTheUnionOfAllDrives() {
    var drives = openSettled("b", "c");
    var pieces = new ArrayList<>(writeBlobs(60));
    var blob = pieces.getFirst();
    pieces.addAll(List.of(write(copy(blob, 1)), write(copy(blob, 2))));
    var catalogue = drives.catalogue();
    var expected = new MemoryCatalogue(pieces.stream().map(id -> new HeldBlob(id, 1, 32)).toList());

    assertEquals(expected.totals(), catalogue.totals());
    assertEquals(expected.digests(), catalogue.digests());
    int partition = Partitions.of(blob);
    assertEquals(
        expected.page(partition, Optional.of(blob), 9),
        catalogue.page(partition, Optional.of(blob), 9));
    assertEquals(expected.find(copy(blob, 2)), catalogue.find(copy(blob, 2)));
    assertEquals(3, DriveSet.await(drives.pieces(List.of(blob))).size());

    // More than a drive is asked for at a time, all on one drive and adjacent.
    for (int count = 0; count < 50; count++) {
      pieces.add(newBlob(BlobId.Lane.PACKED));
      plant(pieces.getLast(), "b");
    }
    var listed = new ArrayList<String>();
    var page = catalogue.inDiskOrder(Optional.empty(), 45);
    while (!page.isEmpty()) {
      assertEquals(Math.min(45, pieces.size() - listed.size()), page.size());
      page.forEach(held -> listed.add(held.blobId()));
      page = catalogue.inDiskOrder(Optional.of(listed.getLast()), 45);
    }
    pieces.sort(Comparator.comparing(BlobId::parse, Disk.ORDER));
    assertEquals(pieces, listed);

    DriveSet.await(drives.delete(List.of(blob)));
    assertArrayEquals(new int[] {0, 1}, DriveSet.await(drives.held(List.of(blob, copy(blob, 1)))));
    DriveSet.await(drives.deleteAll(List.of(blob)));
    assertEquals(List.of(), DriveSet.await(drives.pieces(List.of(blob))));
  }

  @Test
  void closedDrivesDoNotPassForEmptyOnes() {
    var drives = open("b");
    var blobs = writeBlobs(1);
    drives.close();

    assertEquals(Kind.CLOSED, failure(drives.held(blobs)));
    assertEquals(Kind.CLOSED, failure(drives.delete(blobs)));
    assertEquals(Kind.CLOSED, failure(drives.read(blobs.getFirst(), 0)));
    assertThrows(ChunkStoreException.class, () -> drives.catalogue().digests());
  }

  @Test
  void deferredStoreIsOpenedWhenItIsNeeded() {
    var drives = open(setup("data"), true);
    drives.catalogue().onCorrection(_ -> {});
    assertFalse(drives.isFull() || drives.isOpened() || Files.exists(path("data/chunks")));
    assertEquals(FaultyHardware.SIZE, status("data").totalBytes());

    assertReadable(writeBlobs(1));
    assertTrue(drives.isOpened());
  }

  @Test
  void copyBesideASurplusOneTakesItsPlace() {
    var drives = open();
    var blob = newBlob(BlobId.Lane.FILE);
    plant(copy(blob, 1), "data");
    send(drives.replace(blob, length(), Set.of(copy(blob, 1)))).join();
    assertArrayEquals(
        new int[] {1, 0}, drives.held(List.of(blob, copy(blob, 1))).toCompletableFuture().join());
    assertReadable(List.of(blob));
  }

  @Test
  void repairMakesNoBlobLookNew() {
    var drives = open("b");
    var blob = newBlob(BlobId.Lane.FILE);

    send(drives.replace(blob, length())).join();
    send(drives.replace(copy(blob, 1), length())).join();

    assertFalse(drives.mayBeNew(blob));
  }

  @Test
  void repairDoesNotBringBackADeletedBlob() {
    var drives = open("b");
    var blob = newBlob(BlobId.Lane.FILE);
    var repair = drives.replace(copy(blob, 1), length());

    drives.deleteAll(List.of(blob)).toCompletableFuture().join();
    send(repair).join();

    assertEquals(List.of(), drives.pieces(List.of(blob)).toCompletableFuture().join());
  }
}
