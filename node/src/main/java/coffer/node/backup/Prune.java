package coffer.node.backup;

import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.PlaceFiles;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The deletion of old backups, and of the files that no other needs. Interrupted, it leaves files
 * too many, which the next run deletes.
 */
public final class Prune {
  private final BackupPlace place;
  private final PlaceFiles files;
  private final BlobIds needed = new BlobIds();

  private long deletedBytes;

  /** What was deleted. */
  public record Result(List<String> backups, int left, long bytes) {}

  private Prune(BackupPlace place) throws IOException {
    this.place = place;
    files = new PlaceFiles(place);
  }

  /**
   * The backups to delete: those that break a rule. The newest always stays.
   *
   * @param ids of all backups, the oldest first
   * @param keep how many of the newest stay
   * @param older the age from which on backups go
   * @param made when a backup began
   */
  static List<String> due(
      List<String> ids,
      Optional<Integer> keep,
      Optional<Duration> older,
      Function<String, Instant> made,
      Instant now) {
    var due = new ArrayList<String>();
    for (int at = 0; at < ids.size() - 1; at++) {
      int newer = ids.size() - 1 - at;
      var id = ids.get(at);
      if (keep.filter(count -> newer >= count).isPresent()
          || older.filter(age -> made.apply(id).plus(age).isBefore(now)).isPresent()) {
        due.add(id);
      }
    }
    return due;
  }

  /**
   * Deletes backups. Blocks.
   *
   * @throws IOException also when another command works in the place, or a backup that stays is
   *     damaged; nothing that it needs is deleted
   */
  public static Result run(
      BackupPlace place, Optional<Integer> keep, Optional<Duration> older, Clock clock)
      throws IOException {
    PlaceOwner.owner(place);
    try (var lock = PlaceLock.exclusive(place, clock)) {
      var ids = Manifest.ids(place);
      if (ids.isEmpty()) {
        // The next backup goes on with what an interrupted one has copied.
        place.clean();
        return new Result(List.of(), 0, 0);
      }
      // Not read, so that a damaged one can go.
      var due = new TreeSet<>(due(ids, keep, Optional.empty(), id -> Instant.MAX, clock.instant()));
      var manifests = new TreeMap<String, Manifest>();
      for (var id : ids) {
        if (!due.contains(id)) {
          manifests.put(id, Manifest.of(place, id));
        }
      }
      Function<String, Instant> made = id -> Objects.requireNonNull(manifests.get(id)).time();
      due.addAll(
          due(List.copyOf(manifests.keySet()), Optional.empty(), older, made, clock.instant()));
      manifests.keySet().removeAll(due);
      var prune = new Prune(place);
      var tables = prune.filesOf(manifests.values());
      var packs = new PackPrune(place, prune.files, prune.needed);
      if (!due.isEmpty()) {
        prune.requireRestorable(manifests.lastEntry().getValue(), packs);
      }
      for (var id : due) {
        place.delete(Manifest.FOLDER + "/" + id);
      }
      prune.deleteTables(tables);
      prune.deletedBytes += packs.delete(lock, manifests.values());
      new PlaceFiles(place).dropStaleFindings();
      place.clean();
      return new Result(List.copyOf(due), manifests.size(), prune.deletedBytes);
    }
  }

  /** The files of the backups that stay; also notes their blobs. */
  private Set<String> filesOf(Iterable<Manifest> manifests) throws IOException {
    var names = new HashSet<String>();
    for (var manifest : manifests) {
      for (var file : manifest.files()) {
        if (names.add(file.stored()) && file.isList()) {
          try {
            BlobList.read(place, file, (blob, storedBytes) -> needed.add(blob));
          } catch (IOException damaged) {
            PlaceFiles.requireDamage(damaged);
            throw refusal(manifest, String.valueOf(damaged.getMessage()));
          }
        }
      }
    }
    return names;
  }

  /** Older backups go only while the newest has all that it was made with. */
  private void requireRestorable(Manifest newest, PackPrune packs) throws IOException {
    var never = newest.neverCopied();
    for (var file : newest.files()) {
      if (!files.isSound(file.stored(), file.bytes())) {
        throw refusal(newest, file.stored() + " is missing or damaged");
      }
      if (file.isList()) {
        BlobList.read(
            place,
            file,
            (blob, storedBytes) -> {
              if (!packs.hasSound(blob) && !never.contains(blob)) {
                throw refusal(newest, "it lacks blobs");
              }
            });
      }
    }
  }

  private static IOException refusal(Manifest damaged, String why) {
    return new IOException(
        "nothing was deleted, since backup %s would stay and is damaged: %s. Make a new backup, and prune with a rule under which the damaged one goes"
            .formatted(damaged.id(), why));
  }

  private void deleteTables(Set<String> needed) throws IOException {
    for (var file : place.list("tables").entrySet()) {
      if (!needed.contains(file.getKey())) {
        place.delete(file.getKey());
        deletedBytes += file.getValue();
      }
    }
  }
}
