package coffer.node.storage.drive;

import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.placement.PieceId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.drive.OpenDrive.Manner;
import coffer.stage.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The moves of one pass, blob by blob. Blocks; safe for several threads with different blobs. */
final class PieceMoves {
  private static final Logger LOG = LoggerFactory.getLogger(PieceMoves.class);

  /** Why a piece is still on a drive that is being drained. */
  enum Obstacle {
    NO_DRIVE,
    DAMAGE,
    FAILURE
  }

  private record Left(Drive drive, Obstacle obstacle) {}

  private final DriveSet set;
  private final DriveChooser writes;
  private final Predicate<Drive> sheds;
  private final Map<Left, Long> left = new ConcurrentHashMap<>();
  private final AtomicLong moved = new AtomicLong();
  private final AtomicBoolean failed = new AtomicBoolean();

  PieceMoves(DriveSet set, DriveChooser writes, Predicate<Drive> sheds) {
    this.set = set;
    this.writes = writes;
    this.sheds = sheds;
  }

  long moved() {
    return moved.get();
  }

  /** Whether a move or deletion has failed in a way that another pass may overcome. */
  boolean hasFailed() {
    return failed.get();
  }

  long left(Drive drive, Obstacle obstacle) {
    return left.getOrDefault(new Left(drive, obstacle), 0L);
  }

  /** Whether {@link #settle} has anything to do. Does not block. */
  boolean isUnsettled(List<UnionCatalogue.Spread> blob) {
    var places = new HashMap<PieceId, OpenDrive>();
    for (var piece : blob) {
      if (piece.holders().size() > 1) {
        return true;
      }
      places.put(PieceId.parse(piece.id()), piece.holders().keySet().iterator().next());
    }
    return places.entrySet().stream()
        .anyMatch(
            place ->
                place.getValue().drive.known().role().isLeaving()
                    || isBesideSibling(place.getKey(), place.getValue(), places)
                    || !destinations(place.getKey(), place.getValue(), places).isEmpty());
  }

  /** Leaves each piece of a blob on one drive, and moves those that should not be on theirs. */
  void settle(List<UnionCatalogue.Spread> blob) throws InterruptedException {
    var places = new HashMap<PieceId, OpenDrive>();
    var doubled = new ArrayList<UnionCatalogue.Spread>();
    for (var piece : blob) {
      if (piece.holders().size() == 1) {
        places.put(PieceId.parse(piece.id()), piece.holders().keySet().iterator().next());
      } else {
        doubled.add(piece);
      }
    }
    for (var piece : doubled) {
      keepOne(piece, places).ifPresent(kept -> places.put(PieceId.parse(piece.id()), kept));
    }
    noteCrowding(places);
    for (var piece : blob) {
      var id = PieceId.parse(piece.id());
      var from = places.get(id);
      if (from != null) {
        var obstacle = move(Objects.requireNonNull(piece.holders().get(from)), from, places);
        obstacle.ifPresent(why -> left.merge(new Left(from.drive, why), 1L, Long::sum));
      }
    }
    noteCrowding(places);
  }

  private void noteCrowding(Map<PieceId, OpenDrive> places) {
    var drives = new HashMap<PieceId, String>();
    places.forEach((piece, open) -> drives.put(piece, open.drive.known().id()));
    places.keySet().stream().findAny().ifPresent(any -> set.crowded.update(any.blobId(), drives));
  }

  private List<Drive> destinations(PieceId piece, OpenDrive from, Map<PieceId, OpenDrive> places) {
    var barred = siblingsDrives(piece, places);
    var urge = DriveChoice.Urge.NONE;
    if (from.drive.known().role().isLeaving() || barred.contains(from.drive)) {
      urge = DriveChoice.Urge.LEAVE;
    } else if (sheds.test(from.drive)) {
      urge = DriveChoice.Urge.SHED;
    } else if (set.choice().seats().stream().noneMatch(Drive::isFilling)) {
      return List.of();
    }
    return set.choice().destinations(piece, from.drive, urge).stream()
        .filter(drive -> !barred.contains(drive))
        .toList();
  }

  private static boolean isBesideSibling(
      PieceId piece, OpenDrive on, Map<PieceId, OpenDrive> places) {
    return siblingsDrives(piece, places).contains(on.drive);
  }

  private static Set<Drive> siblingsDrives(PieceId piece, Map<PieceId, OpenDrive> places) {
    return places.entrySet().stream()
        .filter(place -> place.getKey().isSiblingOf(piece))
        .map(place -> place.getValue().drive)
        .collect(Collectors.toSet());
  }

  private Optional<Obstacle> move(HeldBlob held, OpenDrive from, Map<PieceId, OpenDrive> places)
      throws InterruptedException {
    var id = held.blobId();
    var piece = PieceId.parse(id);
    var destinations = destinations(piece, from, places);
    if (!held.whole()) {
      return Optional.of(Obstacle.DAMAGE);
    }
    if (destinations.isEmpty()) {
      if (isBesideSibling(piece, from, places)) {
        // Another pass will find a drive once a surplus piece is deleted from it.
        set.pending.requestPass();
      }
      return Optional.of(Obstacle.NO_DRIVE);
    }
    var writer = writes.move(piece, held.storedBytes(), destinations);
    boolean finished = false;
    try {
      var to = writer.awaitDrive();
      set.checks.beforeMove(piece, to, places);
      read(from, held, bytes -> DriveSet.await(writer.append(bytes, bytes.length)));
      set.checks.requireMovesAllowed();
      var finish =
          piece instanceof PieceId.Shard
              ? writer.finish(DriveSet.await(from.call(Manner.WORK, id, on -> on.sums(id))))
              : writer.finish();
      // This wait must not be interrupted. Finishing deletes the source, so abandoning the target
      // afterwards could delete the only remaining piece.
      finish.toCompletableFuture().join();
      finished = true;
      places.put(piece, to);
      moved.incrementAndGet();
      return Optional.empty();
    } catch (RuntimeException failure) {
      var obstacle = obstacle(id, failure);
      if (obstacle == Obstacle.FAILURE && isBesideSibling(piece, from, places)) {
        set.pending.addUrgent(piece.blobId());
      }
      return Optional.of(obstacle);
    } finally {
      if (!finished) {
        writer.abandon();
      }
    }
  }

  private void read(OpenDrive from, HeldBlob held, Consumer<byte[]> into)
      throws InterruptedException {
    var id = held.blobId();
    for (int next = 0; next < held.chunks(); next++) {
      int chunk = next;
      byte[] bytes;
      try {
        bytes = DriveSet.await(from.call(Manner.WORK, id, on -> on.readVerified(id, chunk)));
      } catch (ChunkStoreException unread) {
        // An I/O error is reported as damage, so that the repair rebuilds the piece. Another pass
        // would only meet the same bad sector.
        boolean lasting = unread.kind() == Kind.FAILED && Hardware.fault(unread).isPresent();
        throw lasting ? new ChunkStoreException(Kind.DAMAGED, Reason.of(unread)) : unread;
      }
      set.setup.throttle().take(bytes.length);
      into.accept(bytes);
    }
  }

  private Obstacle obstacle(String id, RuntimeException failure) {
    LOG.debug("cannot move blob {}: {}", id, Reason.of(failure));
    if (OpenDrive.is(Kind.DAMAGED, failure)) {
      set.damageListeners.forEach(listener -> listener.accept(id));
      return Obstacle.DAMAGE;
    }
    if (!OpenDrive.is(Kind.MISSING, failure)) {
      failed.set(true);
    }
    return OpenDrive.is(Kind.FULL, failure) ? Obstacle.NO_DRIVE : Obstacle.FAILURE;
  }

  /** Deletes a piece from all drives but one on which it has just been read in full. */
  private Optional<OpenDrive> keepOne(UnionCatalogue.Spread spread, Map<PieceId, OpenDrive> places)
      throws InterruptedException {
    var id = spread.id();
    var piece = PieceId.parse(id);
    var claim = set.claims.open(piece);
    if (claim.isEmpty()) {
      failed.set(true);
      return Optional.empty();
    }
    try {
      var kept = firstSound(spread, siblingsDrives(piece, places));
      if (kept.isPresent()) {
        set.claims.stay(claim.get(), kept.get());
        DriveSet.await(set.searches.afterThose());
        for (var other : spread.holders().keySet()) {
          if (!other.equals(kept.get())) {
            set.checks.beforeDeletion(claim.get(), kept.get(), List.of(other));
            // This wait must not be interrupted. If the claim ended first, a new writer could store
            // the piece on that drive, and the deletion would remove it.
            other.call(Manner.WORK, id, on -> on.delete(List.of(id))).join();
          }
        }
      } else {
        spread.holders().keySet().stream()
            .map(holder -> new Left(holder.drive, Obstacle.DAMAGE))
            .forEach(damaged -> left.merge(damaged, 1L, Long::sum));
      }
      return kept;
    } catch (RuntimeException failure) {
      obstacle(id, failure);
      return Optional.empty();
    } finally {
      set.claims.end(claim.get(), false);
    }
  }

  private Optional<OpenDrive> firstSound(UnionCatalogue.Spread spread, Set<Drive> barred)
      throws InterruptedException {
    var order = set.choice().order(PieceId.parse(spread.id()));
    var holders = new ArrayList<>(spread.holders().entrySet());
    holders.sort(
        Comparator.<Map.Entry<OpenDrive, HeldBlob>, Boolean>comparing(
                holder -> holder.getKey().drive.known().role().isLeaving())
            .thenComparing(holder -> barred.contains(holder.getKey().drive))
            .thenComparing(holder -> order.indexOf(holder.getKey().drive)));
    int chunks = spread.best().chunks();
    for (var holder : holders) {
      try {
        if (chunks > 0 && holder.getValue().chunks() == chunks) {
          read(holder.getKey(), holder.getValue(), _ -> {});
          return Optional.of(holder.getKey());
        }
      } catch (ChunkStoreException failure) {
        obstacle(spread.id(), failure);
      }
    }
    return Optional.empty();
  }
}
