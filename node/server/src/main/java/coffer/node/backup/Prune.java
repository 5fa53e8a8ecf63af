package coffer.node.backup;

import coffer.node.backup.format.BlobIds;
import coffer.node.backup.format.BlobList;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.format.Manifest.StoredFile;
import coffer.node.backup.format.PlaceLock;
import coffer.node.backup.format.PlaceOwner;
import coffer.node.backup.format.SavedKeys;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.PlaceFiles;
import coffer.node.runtime.scratch.Scratch;
import coffer.node.runtime.scratch.ScratchTable;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The deletion of old backups, and of the files that no other needs, finished or not. Interrupted,
 * it leaves files too many, which the next run deletes.
 */
public final class Prune {
  private final BackupPlace place;
  private final PlaceFiles files;
  private final BlobIds needed;

  /** Those of them that a backup has never had. */
  private final BlobIds never;

  private final ScratchTable tables;

  private long deletedBytes;

  /**
   * What was deleted.
   *
   * @param lastSound a backup that was due, but stays because no later one is sound
   * @param keptForKey backups that were due, but stay because others lack their root key
   */
  public record Result(
      List<String> backups,
      int left,
      long bytes,
      @Nullable String lastSound,
      List<String> keptForKey) {}

  private Prune(PlaceFiles files) {
    this.place = files.place();
    this.files = files;
    needed = new BlobIds(files.scratch());
    never = new BlobIds(files.scratch());
    tables = files.scratch().table();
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
    try (var lock = PlaceLock.exclusive(place, clock);
        var scratch = Scratch.temporary()) {
      var ids = Manifest.ids(place);
      if (ids.isEmpty()) {
        // The next backup goes on with what an interrupted one has copied.
        place.clean();
        return new Result(List.of(), 0, 0, null, List.of());
      }
      // Not read, so that a damaged one can go.
      var due = new TreeSet<>(due(ids, keep, Optional.empty(), id -> Instant.MAX, clock.instant()));
      var made = new TreeMap<String, Instant>();
      for (var id : ids) {
        if (!due.contains(id)) {
          made.put(id, Manifest.of(place, id).time());
        }
      }
      Function<String, Instant> time = id -> Objects.requireNonNull(made.get(id));
      due.addAll(due(List.copyOf(made.keySet()), Optional.empty(), older, time, clock.instant()));
      made.keySet().removeAll(due);
      var prune = new Prune(new PlaceFiles(place, scratch));
      var lastSound = SoundBackups.toKeep(prune.files, made.navigableKeySet(), due);
      if (lastSound.isPresent()) {
        made.put(lastSound.get(), Manifest.of(place, lastSound.get()).time());
      }
      var keptForKey = prune.toKeepForKeys(made.navigableKeySet(), due);
      for (var id : keptForKey) {
        made.put(id, Manifest.of(place, id).time());
      }
      for (var id : made.keySet()) {
        prune.keep(Manifest.of(place, id));
      }
      prune.keepUnfinished();
      var packs = new PackPrune(prune.files, prune.needed);
      if (!due.isEmpty()) {
        prune.requireRestorable(Manifest.of(place, made.lastKey()), packs);
      }
      due.removeAll(made.keySet());
      // Reading a large place takes long.
      lock.requireHeld();
      for (var id : due) {
        place.delete(Manifest.FOLDER + "/" + id);
      }
      prune.deleteTables();
      prune.deletedBytes += packs.delete(lock, prune.never);
      prune.files.now().dropStaleFindings();
      place.clean();
      return new Result(
          List.copyOf(due), made.size(), prune.deletedBytes, lastSound.orElse(null), keptForKey);
    }
  }

  /**
   * The due backups without which no sound backup with a saved root key would be left, or which
   * alone have the key of one that stays.
   */
  private List<String> toKeepForKeys(NavigableSet<String> staying, NavigableSet<String> due)
      throws IOException {
    var keys = SavedKeys.in(place);
    var kept = new TreeSet<>(staying);
    if (!staying.stream().allMatch(keys::hasKeyOf)) {
      SoundBackups.toKeep(files, withKey(staying, keys), withKey(due, keys)).ifPresent(kept::add);
    }
    kept.addAll(keys.neededBy(kept));
    kept.removeAll(staying);
    return List.copyOf(kept);
  }

  private static NavigableSet<String> withKey(NavigableSet<String> ids, SavedKeys keys) {
    return new TreeSet<>(ids.stream().filter(keys::hasKeyOf).toList());
  }

  /** Notes the files and blobs of a backup that stays. */
  private void keep(Manifest manifest) throws IOException {
    for (var file : manifest.files()) {
      try {
        keep(file);
      } catch (IOException damaged) {
        PlaceFiles.requireDamage(damaged);
        throw refusal(manifest, String.valueOf(damaged.getMessage()));
      }
    }
    Optional.ofNullable(manifest.allMissing()).ifPresent(list -> tables.add(list.stored()));
    manifest.neverCopied(files).forEach(never::add);
  }

  private void keep(StoredFile file) throws IOException {
    if (tables.add(file.stored()) && file.isList()) {
      BlobList.read(place, file, needed::add);
    }
  }

  private void keepUnfinished() throws IOException {
    Manifest.Copied.in(place)
        .forEach(
            note -> {
              keep(note.file());
              var list = note.file().blobs();
              try {
                if (list != null) {
                  keep(list);
                }
              } catch (IOException damaged) {
                // The next backup copies these blobs again.
                PlaceFiles.requireDamage(damaged);
              }
            });
  }

  /** Older backups go only while the newest has all that it was made with. */
  private void requireRestorable(Manifest newest, PackPrune packs) throws IOException {
    var unread = newest.neverCopied(files);
    for (var file : newest.files()) {
      if (!files.isSound(file.stored(), file.bytes())) {
        throw refusal(newest, file.stored() + " is missing or damaged");
      }
      if (file.isList()) {
        BlobList.read(
            place,
            file,
            (blob, storedBytes) -> {
              if (!packs.hasSound(blob) && !unread.contains(blob)) {
                throw refusal(newest, "blobs are missing");
              }
            });
      }
    }
  }

  private static IOException refusal(Manifest damaged, String why) {
    return new IOException(
        "nothing was deleted, because backup %s would be kept and is damaged: %s. Make a new backup, and prune with a rule that deletes the damaged one"
            .formatted(damaged.id(), why));
  }

  private void deleteTables() throws IOException {
    files.forEach(
        "tables",
        (file, bytes) -> {
          if (!tables.contains(file)) {
            place.delete(file);
            deletedBytes += bytes;
          }
        });
  }
}
