package coffer.node.storage.drive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.placement.PieceId;
import coffer.node.runtime.Folders;
import coffer.node.runtime.pace.Throttle;
import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.drive.DriveStatus.State;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the moves between a node's drives. */
final class RebalancerTest extends DrivesFixture {

  private String name(String drive) {
    return path(drive).toString();
  }

  private void awaitReason(String drive, String words) {
    await(() -> status(drive).reason().contains(words));
  }

  @Test
  void newDriveTakesItsShareAndNoReadMissesAPiece() {
    var drives = open();
    var pieces = writeBlobs(60);
    hardware.spaces.put(
        path("b"), new Hardware.Space(3 * FaultyHardware.SIZE, FaultyHardware.SIZE));

    drives.add(path("b"));
    while (drive("b").isFilling()) {
      assertReadable(pieces);
      assertTrue(Arrays.stream(DriveSet.await(drives.held(pieces))).allMatch(held -> held == 1));
    }

    assertEquals(60, drives.catalogue().totals().blobs());
    assertTrue(status("b").pieces() > status("data").pieces());
    for (var piece : pieces) {
      var home = set().choice().home(PieceId.parse(piece)).folder.path();
      assertEquals(List.of(String.valueOf(home.getFileName())), holders(piece));
    }
  }

  @Test
  void drainMovesShardsAndCopiesAndSurvivesARestart() throws InterruptedException, IOException {
    openSettled("b", "c", "d");
    var pieces = new ArrayList<>(writeBlobs(10));
    var blob = newBlob(BlobId.Lane.FILE);
    for (var drive : List.of("b", "c", "d")) {
      pieces.add(shard(blob, pieces.size() - 10));
      plant(pieces.getLast(), drive);
    }
    var paused = new CountDownLatch(1);
    throttle =
        bytes -> {
          if (bytes > 0) {
            paused.countDown();
            new CountDownLatch(1).await();
          }
        };
    assertEquals(State.DRAINING, drives().drain(name("b")).state());
    paused.await();
    drives().close();
    var mirror = Files.createFile(Files.createDirectory(path("b/mirror")).resolve("identity"));

    throttle = Throttle.NONE;
    var drives = open("b", "c", "d");
    awaitReason("b", "still has a mirror");
    Files.delete(mirror);
    awaitState("b", State.DRAINED);
    Folders.delete(path("b/chunks/blobs"));

    assertEquals(List.of("data"), holders(shard(blob, 0)));
    assertReadable(pieces);
    assertEquals(pieces.size(), drives.catalogue().totals().blobs());
    assertEquals(List.of(3, 0), List.of(drives.drives(), drives.drivesAbsent()));
    assertEquals(State.SERVING, drives.add(path("b")).state());
  }

  @Test
  void drainSaysWhyItCannotFinish() throws IOException {
    var drives = openSettled("b");
    var damaged = new ConcurrentLinkedQueue<String>();
    drives.onDamage(damaged::add);
    var blob = newBlob(BlobId.Lane.FILE);
    var upload = List.of(drives.begin(blob, length()), drives.begin(copy(blob, 1), length()));
    var broken = newBlob(BlobId.Lane.FILE);
    plant(broken, "b");
    damage(broken, "b", false);

    drives.drain(name("b"));
    awaitReason("b", "still writing");
    upload.forEach(writer -> send(writer).join());
    awaitReason("b", "no drive can take 1 piece");
    assertRefused("not drained yet", () -> drives.forget(name("b")));
    drives.add(path("c"));
    awaitReason("b", "1 piece on it cannot be read");
    assertEquals(Set.of(broken), Set.copyOf(damaged));
    assertEquals(List.of("b"), holders(broken));

    drives.forget(name("b"));
    assertReadable(List.of(blob, copy(blob, 1)));
  }

  @Test
  void pieceThatIsDeletedWhileItMovesStaysDeleted() {
    var drives = openSettled("b");
    var piece = newBlob(BlobId.Lane.FILE);
    plant(piece, "b");
    hardware.before =
        (_, call) -> {
          if (call.equals("finish")) {
            DriveSet.await(drives.deleteAll(List.of(piece)));
          }
        };

    drives.drain(name("b"));
    awaitState("b", State.DRAINED);
    assertEquals(0, drives.catalogue().totals().blobs());
  }

  @Test
  void sourceOfAMoveStaysForASearchThatBeganEarlier() {
    var drives = openSettled("b");
    var piece = newBlob(BlobId.Lane.FILE);
    plant(piece, "b");
    var search = new CompletableFuture<Searches.Generation>();
    hardware.before =
        (_, call) -> {
          if (call.equals("finish")) {
            search.complete(set().searches.begin());
          }
        };

    drives.drain(name("b"));
    await(() -> holders(piece).size() == 2);
    LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
    assertEquals(List.of("data", "b"), holders(piece));
    search.join().end();
    awaitState("b", State.DRAINED);
  }

  @Test
  void startKeepsASoundDuplicateAndSeparatesSiblings() throws IOException {
    openSettled("b", "c");
    var doubled = new ArrayList<String>();
    for (var broken : List.of("b", "c")) {
      for (int count = 0; count < 3; count++) {
        doubled.add(newBlob(BlobId.Lane.FILE));
        plant(doubled.getLast(), "b");
        plant(doubled.getLast(), "c");
        damage(doubled.getLast(), broken, false);
      }
    }
    var hopeless = newBlob(BlobId.Lane.FILE);
    for (var drive : List.of("b", "c")) {
      plant(hopeless, drive);
      damage(hopeless, drive, false);
    }
    var blob = newBlob(BlobId.Lane.PACKED);
    var siblings = List.of(blob, copy(blob, 1), copy(blob, 2));
    siblings.forEach(piece -> plant(piece, "b"));

    open("b", "c");
    await(
        () ->
            drives().catalogue().totals().blobs() == 11
                && siblings.stream().map(this::holders).distinct().count() == 3
                && doubled.stream().allMatch(piece -> holders(piece).size() == 1));
    assertReadable(doubled);
    assertReadable(siblings);
    assertEquals(List.of("b", "c"), holders(hopeless));
  }

  @Test
  void siblingsPartOnceASurplusOneHasLeftItsDrive() {
    openSettled("b");
    var blob = newBlob(BlobId.Lane.FILE);
    plant(shard(blob, 0), "b");
    plant(shard(blob, 1), "b");
    plant(shard(blob, 2), "data");
    // Its removal shows that the first pass has read the blob's pieces.
    plant(shard(blob, 2), "b");
    var drives = open("b");
    await(() -> holders(shard(blob, 2)).size() == 1);

    awaitFurtherPasses();
    DriveSet.await(drives.delete(List.of(shard(blob, 2))));

    awaitApart(shard(blob, 0), shard(blob, 1));
  }

  @Test
  void shardLeavesASurplusOneThatIsWantedAgain() {
    var drives = openSettled("b");
    var blob = newBlob(BlobId.Lane.FILE);
    var surplus = List.of(write(shard(blob, 0)), write(shard(blob, 1)));
    var added = shard(blob, 2);
    send(drives.replace(added, length(), Set.of(surplus.getFirst()))).join();

    awaitFurtherPasses();
    DriveSet.await(drives.delete(List.of(surplus.getLast())));

    awaitApart(surplus.getFirst(), added);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void siblingsPartWithoutAPass(int failedMoves) {
    var failures = new AtomicInteger(failedMoves);
    openSettled("b");
    var blob = newBlob(BlobId.Lane.FILE);
    plant(shard(blob, 0), "b");
    plant(shard(blob, 1), "b");
    plant(shard(blob, 2), "data");
    throttle =
        bytes -> {
          // No pass gets a page.
          if (bytes == 0 || failures.getAndDecrement() > 0) {
            throw new ChunkStoreException(ChunkStoreException.Kind.BUSY, "a full queue");
          }
        };
    var drives = open("b");
    drives.catalogue().audit();

    DriveSet.await(drives.delete(List.of(shard(blob, 2))));

    awaitApart(shard(blob, 0), shard(blob, 1));
  }

  /** With one blob, each pass asks the throttle for one page. */
  private void awaitFurtherPasses() {
    var pages = new CountDownLatch(2);
    throttle =
        bytes -> {
          if (bytes == 0) {
            pages.countDown();
          }
        };
    await(() -> pages.getCount() == 0);
  }

  private void awaitApart(String one, String other) {
    await(() -> Collections.disjoint(holders(one), holders(other)));
    assertReadable(List.of(one, other));
  }

  @Test
  void driveThatIsNearlyFullGetsNothingAndSheds() {
    openSettled("b");
    var pieces = new ArrayList<>(writeBlobs(16));
    hardware.spaces.put(path("b"), new Hardware.Space(FaultyHardware.SIZE, 1L << 30));

    await(() -> status("b").freeBytes() == 1L << 30 && status("b").pieces() == 0);
    pieces.addAll(writeBlobs(10));
    assertEquals(pieces.size(), status("data").pieces());
    assertReadable(pieces);
  }
}
