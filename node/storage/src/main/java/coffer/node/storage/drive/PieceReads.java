package coffer.node.storage.drive;

import coffer.node.peer.partition.HeldBlob;
import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.drive.OpenDrive.Manner;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The search for a piece: on its likeliest drive, then on all others at once. Nothing blocks. */
final class PieceReads {
  private static final int REMEMBERED = 8192;

  /** The allowance for the time in a blob's id, which may come from the clock of another node. */
  private static final Duration SKEW = Duration.ofMinutes(1);

  /**
   * The kinds of failure that a failed read reports in preference to others, the most informative
   * first.
   */
  private static final List<Kind> TELLING = List.of(Kind.DAMAGED, Kind.FAILED, Kind.BUSY);

  private record Found(String piece, Drive drive) {}

  private final DriveSet set;

  /**
   * A cache of the drives on which pieces were found away from their homes, indexed by the hash of
   * the id. It saves a search of all drives for each further chunk.
   */
  private final AtomicReferenceArray<@Nullable Found> astray =
      new AtomicReferenceArray<>(REMEMBERED);

  PieceReads(DriveSet set) {
    this.set = set;
  }

  /** Returns the drive that most likely has the piece, or null if that drive cannot be read. */
  @Nullable OpenDrive likeliest(BlobId piece) {
    var id = piece.hex();
    var found = astray.get(slot(id));
    if (found != null && found.piece().equals(id)) {
      return found.drive().readable();
    }
    var choice = set.choice();
    return choice.seats().isEmpty() ? null : choice.home(piece.piece()).readable();
  }

  private static int slot(String id) {
    return Math.floorMod(id.hashCode(), REMEMBERED);
  }

  /**
   * @param waiting how it waits for a drive that has stalled, if no other has the piece
   */
  <T> CompletionStage<T> read(
      String id, Manner waiting, Function<LocalBlobs, CompletionStage<T>> read) {
    var piece = BlobId.parse(id);
    var first = likeliest(piece);
    var search = new Search<>(piece, waiting, read);
    search.ask(first == null ? List.of() : List.of(first), Manner.TRY, search::askOthers);
    return search.result;
  }

  CompletionStage<int[]> held(List<String> ids) {
    var checked = checked(ids);
    return set.askAll(drive -> drive.callInParts(Manner.TRY, checked, LocalBlobs::held))
        .thenApply(
            answers -> {
              var most = new int[checked.size()];
              for (var parts : answers.values()) {
                var chunks = parts.stream().flatMapToInt(Arrays::stream).toArray();
                Arrays.setAll(most, at -> Math.max(most[at], chunks[at]));
              }
              return most;
            });
  }

  /** Includes the drives that serve only reads, as far as they answer. */
  CompletionStage<List<HeldBlob>> pieces(List<String> ids) {
    var found = piecesInService(ids);
    for (var store : set.readable()) {
      if (store.drive.open() == null) {
        var more =
            store
                .callInParts(Manner.TRY, checked(ids), LocalBlobs::pieces)
                .exceptionally(_ -> List.of());
        found =
            found.thenCombine(
                more,
                (known, parts) ->
                    Stream.concat(known.stream(), parts.stream().flatMap(List::stream))
                        .distinct()
                        .toList());
      }
    }
    return found;
  }

  CompletionStage<List<HeldBlob>> piecesInService(List<String> ids) {
    var checked = checked(ids);
    return set.askAll(drive -> drive.callInParts(Manner.LOOKUP, checked, LocalBlobs::pieces))
        .thenApply(
            answers ->
                answers.values().stream()
                    .flatMap(List::stream)
                    .flatMap(List::stream)
                    .distinct()
                    .toList());
  }

  /**
   * Validates the ids, and copies the list for use after the call has returned. A malformed id
   * throws at once, as it does with a single disk.
   */
  static List<String> checked(List<String> ids) {
    ids.forEach(BlobId::parse);
    return List.copyOf(ids);
  }

  /**
   * One read. It asks the likeliest drive, then all others, and last waits for the drives that had
   * stalled.
   */
  private final class Search<T> {
    private final BlobId piece;
    private final String id;
    private final Manner waiting;
    private final Function<LocalBlobs, CompletionStage<T>> read;
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private final Map<OpenDrive, Throwable> failures = new ConcurrentHashMap<>();
    private final Searches.Generation running = set.searches.begin();

    Search(BlobId piece, Manner waiting, Function<LocalBlobs, CompletionStage<T>> read) {
      this.waiting = waiting;
      this.piece = piece;
      this.read = read;
      id = piece.hex();
    }

    /**
     * Asks the drives at once, and completes the result with the first success. If all fail, it
     * runs the next step.
     */
    void ask(List<OpenDrive> drives, Manner manner, Runnable otherwise) {
      if (drives.isEmpty()) {
        otherwise.run();
        return;
      }
      var unanswered = new AtomicInteger(drives.size());
      var answered = new AtomicBoolean();
      boolean guess = drives.size() == 1 && failures.isEmpty();
      for (var drive : drives) {
        var _ =
            call(drive, manner)
                .whenComplete(
                    (value, failure) -> {
                      if (failure != null) {
                        // A drive that is out of service may fail to read a sound piece, so its
                        // failure counts as absence and not as damage.
                        boolean isAway =
                            drive.drive.open() == null && !OpenDrive.is(Kind.MISSING, failure);
                        failures.put(drive, isAway ? drive.away() : failure);
                        if (unanswered.decrementAndGet() == 0) {
                          otherwise.run();
                        }
                      } else if (answered.compareAndSet(false, true)) {
                        if (!guess) {
                          astray.set(slot(id), new Found(id, drive.drive));
                        }
                        running.end();
                        result.complete(value);
                      }
                    });
      }
    }

    private CompletableFuture<T> call(OpenDrive drive, Manner manner) {
      return waiting == Manner.REQUEST && drive.lags()
          ? CompletableFuture.failedFuture(drive.away())
          : drive.call(manner, id, read);
    }

    void askOthers() {
      var others = set.readable();
      others.removeAll(failures.keySet());
      ask(others, Manner.TRY, this::waitForStalled);
    }

    private void waitForStalled() {
      var stalled = set.inService();
      stalled.removeIf(
          drive ->
              Optional.ofNullable(failures.get(drive))
                  .filter(failure -> !OpenDrive.is(Kind.CLOSED, failure))
                  .isPresent());
      ask(stalled, waiting, this::fail);
    }

    private void fail() {
      running.end();
      result.completeExceptionally(verdict());
    }

    private Throwable verdict() {
      for (var kind : TELLING) {
        for (var failure : failures.values()) {
          if (OpenDrive.is(kind, failure)) {
            return failure;
          }
        }
      }
      var written = Instant.ofEpochMilli(piece.millis()).minus(SKEW);
      if (failures.isEmpty() || set.all().stream().anyMatch(drive -> drive.isAwaySince(written))) {
        return new ChunkStoreException(
            Kind.CLOSED, "blob " + id + " may be on a drive that is out of service");
      }
      return failures.values().stream()
          .min(Comparator.comparing(failure -> OpenDrive.is(Kind.MISSING, failure)))
          .orElseThrow();
    }
  }
}
