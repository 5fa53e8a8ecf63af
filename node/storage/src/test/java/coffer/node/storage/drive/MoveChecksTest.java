package coffer.node.storage.drive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.peer.placement.PieceId;
import coffer.node.storage.BlobId;
import coffer.node.storage.Invariant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MoveChecksTest extends DrivesFixture {
  private final String blob = newBlob(BlobId.Lane.FILE);
  private final PieceId piece = PieceId.parse(blob);

  private OpenDrive store(String name) {
    return Objects.requireNonNull(drive(name).open());
  }

  /** Gives the piece a duplicate, and does what a pass does with it. */
  private void settleDuplicate() throws InterruptedException {
    plant(blob, "data");
    plant(blob, "b");
    new PieceMoves(set(), new DriveChooser(set()), _ -> false)
        .settle(new UnionCatalogue(set(), Optional::empty).spread(blob));
  }

  @Test
  void freezeDuringAPassKeepsDuplicates() throws InterruptedException {
    var frozen = new AtomicBoolean();
    guard =
        new DriveGuard() {
          @Override
          public boolean isFrozen() {
            return frozen.get();
          }
        };
    openSettled("b");
    throttle = bytes -> frozen.compareAndSet(false, bytes > 0);
    settleDuplicate();
    assertEquals(List.of("data", "b"), holders(blob));
  }

  @Test
  void sourceStaysIfTheNewPieceIsGone() {
    openSettled("b");
    plant(blob, "b");

    var move = new DriveChooser(set()).move(piece, length().orElseThrow(), List.of(drive("data")));
    move.awaitDrive();
    // The move deletes nothing before this search has ended.
    var search = set().searches.begin();
    var moved = send(move);
    await(() -> holders(blob).size() == 2);
    DriveSet.await(store("data").disk.delete(List.of(blob)));
    search.end();
    moved.join();
    assertReadable(List.of(blob));
  }

  @Test
  void moveBesideASiblingIsAViolationThatStopsAllMoves() throws InterruptedException {
    openSettled("b");
    var target = store("b");
    var places = Map.of(PieceId.parse(copy(blob, 1)), target);
    var checks = set().checks;
    assertThrows(IllegalStateException.class, () -> checks.beforeMove(piece, target, places));
    expectedViolations = List.of(Invariant.MOVE_KEEPS_SIBLINGS_APART);
    settleDuplicate();
    assertEquals(List.of("data", "b"), holders(blob));
    assertReadable(writeBlobs(2));
  }

  @ParameterizedTest
  @CsvSource({"data, b, true", "b, b, false", "data, data, false"})
  void deletionWithoutTheClaimOrOfTheKeptPieceIsAViolation(
      String claimed, String deleted, boolean ended) {
    openSettled("b");
    var claim = set().claims.open(piece).orElseThrow();
    set().claims.stay(claim, store(claimed));
    if (ended) {
      set().claims.end(claim, true);
    }
    var kept = store("data");
    var others = List.of(store(deleted));
    var checks = set().checks;
    assertThrows(IllegalStateException.class, () -> checks.beforeDeletion(claim, kept, others));
    expectedViolations = List.of(Invariant.MOVE_KEEPS_PIECE);
  }
}
