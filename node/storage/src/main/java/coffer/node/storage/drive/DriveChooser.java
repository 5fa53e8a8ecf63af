package coffer.node.storage.drive;

import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.placement.PieceId;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.drive.Claims.Claim;
import coffer.node.storage.drive.DriveStatus.State;
import coffer.node.storage.drive.OpenDrive.Manner;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The choice of a drive for each piece that is written or moved. Only {@link #vacancies} blocks.
 */
final class DriveChooser {
  private final DriveSet set;
  private final LongAccumulator earliest = new LongAccumulator(Math::min, Long.MAX_VALUE);
  private final LongAccumulator latest = new LongAccumulator(Math::max, Long.MIN_VALUE);

  /** The ways of {@link LocalBlobs} to start a piece. */
  enum Way {
    BEGIN,
    RECEIVE,
    REPLACE
  }

  /** The whole pieces of a blob on each drive that has answered. */
  private record Lookup(PieceId piece, Map<OpenDrive, List<HeldBlob>> found) {

    List<OpenDrive> holders() {
      return found.keySet().stream().filter(drive -> has(drive, piece::equals)).toList();
    }

    boolean isFree(OpenDrive drive, Set<String> surplus) {
      return found.containsKey(drive)
          && !has(drive, other -> other.isSiblingOf(piece) && !surplus.contains(other.text()));
    }

    private boolean has(OpenDrive drive, Predicate<PieceId> wanted) {
      return found.getOrDefault(drive, List.of()).stream()
          .anyMatch(held -> wanted.test(PieceId.parse(held.blobId())));
    }
  }

  DriveChooser(DriveSet set) {
    this.set = set;
  }

  BlobWriter start(Way way, String id, OptionalLong storedBytes, Set<String> surplus) {
    var parsed = BlobId.parse(id);
    var piece = parsed.piece();
    if (way != Way.REPLACE) {
      earliest.accumulate(parsed.millis());
      latest.accumulate(parsed.millis());
    }
    return claimed(
        piece,
        claim -> {
          boolean isUpload = claim.isFresh && way != Way.REPLACE;
          var drive =
              isUpload
                  ? set.claims.take(claim, targets(way, piece), false, Set.of())
                  : Optional.<OpenDrive>empty();
          if (drive.isEmpty() && isUpload && set.inService().stream().anyMatch(OpenDrive::lags)) {
            // A lookup would make the upload wait for the drive that lags, so the piece is refused
            // at once.
            return CompletableFuture.failedFuture(noDrive());
          }
          return drive.isPresent()
              ? CompletableFuture.completedFuture(drive.get())
                  .thenApply(to -> target(way, to, id, storedBytes))
              : lookUp(piece).thenApply(found -> place(way, claim, found, storedBytes, surplus));
        });
  }

  /**
   * Starts the move of a piece to the first of these drives that has neither the piece nor a
   * sibling. Finishing the writer deletes the piece from all other drives. If the piece's deletion
   * was requested during the move, the new one is deleted too.
   */
  DeferredWriter move(PieceId piece, long storedBytes, List<Drive> destinations) {
    return claimed(
        piece,
        claim ->
            // A deletion that began before the claim could not mark it. Wait until it has ended, or
            // the move could bring the piece back.
            set.searches
                .afterThose()
                .thenCompose(_ -> lookUp(piece))
                .thenApply(
                    found -> {
                      var candidates = open(destinations);
                      candidates.removeAll(found.holders());
                      var to = take(claim, found, candidates, Set.of()).orElseThrow(this::noDrive);
                      return new DeferredWriter.Target(
                          to,
                          Manner.WORK,
                          to.blobs.replace(piece.text(), OptionalLong.of(storedBytes)),
                          () ->
                              orLeaveToPass(
                                  claim.isDeleted()
                                      ? removeEverywhere(found)
                                      : removeDuplicates(claim, found, to)));
                    }));
  }

  private DeferredWriter claimed(
      PieceId piece, Function<Claim, CompletableFuture<DeferredWriter.Target>> placing) {
    if (set.setup.guard().isFrozen()) {
      return DeferredWriter.refused(piece.text(), frozen());
    }
    var claim = set.claims.open(piece);
    if (claim.isEmpty()) {
      var busy = "blob " + piece.text() + " is already being written";
      return DeferredWriter.refused(piece.text(), new ChunkStoreException(Kind.BUSY, busy));
    }
    return new DeferredWriter(
        piece.text(),
        CompletableFuture.completedFuture(claim.get()).thenCompose(placing),
        stored -> set.claims.end(claim.get(), stored));
  }

  private DeferredWriter.Target place(
      Way way, Claim claim, Lookup found, OptionalLong storedBytes, Set<String> surplus) {
    var id = claim.piece.text();
    var holders = found.holders();
    var chosen = Optional.<OpenDrive>empty();
    if (holders.isEmpty() || way == Way.REPLACE) {
      var candidates = new ArrayList<>(holders);
      candidates.addAll(targets(way, claim.piece));
      chosen =
          take(claim, found, candidates, Set.of())
              .or(() -> take(claim, found, candidates, surplus));
    }
    if (chosen.isEmpty() && !holders.isEmpty()) {
      set.claims.stay(claim, holders.getFirst());
    }
    var to = chosen.or(() -> holders.stream().findFirst()).orElseThrow(this::noDrive);
    return way == Way.REPLACE
        ? new DeferredWriter.Target(
            to,
            Manner.WORK,
            to.blobs.replace(id, storedBytes),
            () ->
                claim.isBlobDeleted()
                    ? orLeaveToPass(removeEverywhere(found))
                    : orLeaveToPass(removeDuplicates(claim, found, to))
                        .thenCompose(_ -> orLeaveToPass(removeTwins(claim, found, to, surplus))))
        : target(way, to, id, storedBytes);
  }

  private static DeferredWriter.Target target(
      Way way, OpenDrive to, String id, OptionalLong storedBytes) {
    return new DeferredWriter.Target(
        to,
        Manner.REQUEST,
        way == Way.BEGIN ? to.blobs.begin(id, storedBytes) : to.blobs.receive(id, storedBytes),
        () -> CompletableFuture.completedFuture(null));
  }

  private Optional<OpenDrive> take(
      Claim claim, Lookup found, List<OpenDrive> candidates, Set<String> surplus) {
    var free = candidates.stream().filter(drive -> found.isFree(drive, surplus)).toList();
    return set.claims.take(claim, free, true, surplus);
  }

  /**
   * Deletes the piece from every drive that answered the lookup, except the kept one. Drives that
   * did not list the piece are included, because a lookup does not show an incomplete piece.
   * Nothing is deleted unless the {@link MoveChecks} allow it.
   */
  private CompletableFuture<Void> removeDuplicates(Claim claim, Lookup found, OpenDrive kept) {
    var others =
        found.found().keySet().stream().filter(store -> !store.drive.equals(kept.drive)).toList();
    var confirmed =
        found.holders().stream().anyMatch(others::contains)
            ? set.searches.afterThose().thenCompose(_ -> set.checks.confirmHeld(claim.piece, kept))
            : CompletableFuture.<Void>completedFuture(null);
    return confirmed
        .thenRun(() -> set.checks.beforeDeletion(claim, kept, others))
        .thenCompose(_ -> remove(claim.piece, others));
  }

  /** Completes a deletion that was requested while the piece was being written. */
  private CompletableFuture<Void> removeEverywhere(Lookup found) {
    var unseen =
        found.holders().isEmpty()
            ? CompletableFuture.<Void>completedFuture(null)
            : set.searches.afterThose();
    return unseen.thenCompose(_ -> remove(found.piece(), found.found().keySet()));
  }

  private static CompletableFuture<Void> remove(PieceId piece, Collection<OpenDrive> drives) {
    var id = piece.text();
    return CompletableFuture.allOf(
        drives.stream()
            .map(drive -> drive.call(Manner.WORK, id, on -> on.delete(List.of(id))))
            .toArray(CompletableFuture<?>[]::new));
  }

  /** A deletion that fails does not fail the write, because the next pass finds what is left. */
  private CompletableFuture<Void> orLeaveToPass(CompletableFuture<Void> deletion) {
    return deletion.exceptionally(
        _ -> {
          set.pending.requestPass();
          return null;
        });
  }

  /**
   * Deletes the surplus copies on the drive that has just got a new copy of the same blob. They add
   * no redundancy there, and if a later layout wanted them again, the blob would seem to have all
   * its copies although they share one drive. A surplus shard holds other bytes than the new one
   * and must stay, so the {@link Rebalancer} watches it until it is gone or can move.
   */
  private CompletableFuture<Void> removeTwins(
      Claim claim, Lookup found, OpenDrive drive, Set<String> surplus) {
    if (found.piece() instanceof PieceId.Shard && !found.isFree(drive, Set.of())) {
      long siblings =
          found.found().getOrDefault(drive, List.of()).stream()
              .filter(held -> PieceId.parse(held.blobId()).isSiblingOf(found.piece()))
              .count();
      set.crowded.add(found.piece().blobId(), drive.drive.known().id(), (int) siblings + 1);
      set.pending.requestPass();
    }
    var twins =
        surplus.stream()
            .filter(
                other ->
                    found.piece() instanceof PieceId.Copy
                        && PieceId.parse(other).isSiblingOf(found.piece()))
            .toList();
    if (twins.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    return set.searches
        .afterThose()
        .thenCompose(_ -> set.checks.confirmHeld(claim.piece, drive))
        .thenRun(() -> set.checks.beforeDeletion(claim, drive, List.of()))
        .thenCompose(_ -> drive.call(Manner.WORK, found.piece().text(), on -> on.delete(twins)));
  }

  /**
   * Asks all drives in service for the pieces of the blob. A drive that does not answer is left
   * out, and so does not get the piece. It may have the piece already, so a pass is requested to
   * look for duplicates.
   */
  private CompletableFuture<Lookup> lookUp(PieceId piece) {
    var blob = List.of(piece.blobId());
    return set.askAll(
            drive -> drive.call(Manner.LOOKUP, piece.text(), local -> local.pieces(blob)),
            _ -> {
              set.pending.requestPass();
              return true;
            })
        .thenApply(found -> new Lookup(piece, found));
  }

  /**
   * Returns the drives that may take the piece, the best first. Uploads leave out drives that lag.
   * The repair does not, because it can wait, and a lagging drive may be the only one without a
   * sibling.
   */
  private List<OpenDrive> targets(Way way, PieceId piece) {
    var drives = open(set.choice().targets(piece));
    drives.removeIf(drive -> way != Way.REPLACE && drive.lags());
    return drives;
  }

  /** Those that are in service, the slow ones last. */
  private static List<OpenDrive> open(List<Drive> drives) {
    var prompt = new ArrayList<OpenDrive>();
    var slow = new ArrayList<OpenDrive>();
    for (var drive : drives) {
      var open = drive.open();
      if (open != null) {
        (open.isSlow() ? slow : prompt).add(open);
      }
    }
    prompt.addAll(slow);
    return prompt;
  }

  private static ChunkStoreException frozen() {
    return new ChunkStoreException(Kind.CLOSED, "the drives have two histories");
  }

  private ChunkStoreException noDrive() {
    return set.all().stream().anyMatch(drive -> drive.state() == State.FULL)
        ? new ChunkStoreException(Kind.FULL, "every drive is full, or has a piece of the blob")
        : new ChunkStoreException(Kind.CLOSED, "every drive in service has a piece of the blob");
  }

  /** Deletes from the drives in service; a sweep finds what was on the others. */
  CompletionStage<Void> delete(List<String> ids, boolean wholeBlobs) {
    if (set.setup.guard().isFrozen()) {
      return CompletableFuture.failedStage(frozen());
    }
    var checked = PieceReads.checked(ids);
    // The search begins before the claims are marked. So a move that has its claim already learns
    // of the deletion, and a later move waits until the deletion has ended.
    var search = set.searches.begin();
    set.claims.deleting(checked, wholeBlobs);
    return set.askAll(
            drive ->
                drive.callInParts(
                    Manner.WORK, checked, wholeBlobs ? LocalBlobs::deleteAll : LocalBlobs::delete))
        .whenComplete((_, _) -> search.end())
        .thenRun(
            () -> {
              if (!wholeBlobs) {
                checked.stream().map(PieceId::blobOf).distinct().forEach(set.pending::addUrgent);
              }
            });
  }

  /** As {@link LocalBlobs#vacancies}. Blocks. */
  int vacancies(PieceId piece, Set<String> surplus) {
    var found = DriveSet.await(lookUp(piece));
    var barred = set.claims.writingSiblings(piece, surplus);
    return (int)
        set.inService().stream()
            .filter(open -> open.drive.takesPieces() && !barred.contains(open.drive))
            .filter(open -> found.isFree(open, surplus))
            .count();
  }

  /**
   * As {@link LocalBlobs#mayBeNew}; the times are kept here, because a drive's store forgets them
   * when it is opened again.
   */
  boolean mayBeNew(String id) {
    long millis = LocalBlobs.millisOf(id);
    return millis >= earliest.get() && millis <= latest.get();
  }
}
