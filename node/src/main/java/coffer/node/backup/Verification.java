package coffer.node.backup;

import coffer.node.backup.Manifest.StoredFile;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.PlaceFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The check of whole backups, without a node and without the root key: reads every file, compares
 * it with its digest, and looks for a blob of every object. Damage is noted in the place, so that
 * the next backup does not build on it. The seal of the manifest is verified by a restore.
 */
public final class Verification {
  private final BackupPlace place;
  private final PlaceFiles files;
  private final Consumer<String> report;
  private final List<String> problems = new ArrayList<>();

  /** For each file of an index that was read, what is wrong with it. */
  private final Map<String, Optional<String>> verified = new HashMap<>();

  private final BlobIds wanted = new BlobIds();
  private final BlobIds found = new BlobIds();
  private long bytes;

  /**
   * What was found.
   *
   * @param problems a sentence for each
   */
  public record Result(int backups, long blobs, long bytes, List<String> problems) {}

  private Verification(BackupPlace place, Consumer<String> report) throws IOException {
    this.place = place;
    this.report = report;
    files = new PlaceFiles(place);
  }

  /**
   * Verifies backups. Blocks.
   *
   * @param ids of the backups
   * @throws IOException when the place cannot be read
   */
  public static Result run(BackupPlace place, List<String> ids, Clock clock) throws IOException {
    return run(place, ids, clock, manifest -> Optional.empty(), sentence -> {});
  }

  /**
   * As {@link #run(BackupPlace, List, Clock)}, and names the objects that backups have lost.
   *
   * @param keys asked only for a backup that lacks blobs
   * @param report receives each problem, each such object, and damage that does no harm
   */
  public static Result run(
      BackupPlace place,
      List<String> ids,
      Clock clock,
      Function<Manifest, Optional<BackupKeys>> keys,
      Consumer<String> report)
      throws IOException {
    try (var lock = PlaceLock.readOnly(place, clock)) {
      var check = new Verification(place, report);
      var manifests = new ArrayList<Manifest>();
      for (var id : ids) {
        check.verifyIndex(id).ifPresent(manifests::add);
      }
      check.verifyPacks();
      if (check.found.size() < check.wanted.size()) {
        for (var manifest : manifests) {
          check.reportLost(manifest, keys);
        }
      }
      lock.requireHeld();
      return new Result(ids.size(), check.wanted.size(), check.bytes, List.copyOf(check.problems));
    }
  }

  private void problem(String sentence) {
    problems.add(sentence);
    report.accept(sentence);
  }

  private Optional<Manifest> verifyIndex(String id) throws IOException {
    Manifest manifest;
    try {
      manifest = Manifest.of(place, id);
    } catch (IOException damaged) {
      PlaceFiles.requireDamage(damaged);
      problem("backup " + id + ": " + damaged.getMessage());
      return Optional.empty();
    }
    for (var group : manifest.groups()) {
      var buckets =
          group.name().equals(Restore.REGION)
              ? "all buckets"
              : "the directory buckets of " + group.name();
      for (var table : group.files()) {
        verify(table)
            .ifPresent(why -> problem("backup " + id + " has lost " + buckets + ": " + why));
        var list = table.blobs();
        if (list != null) {
          verify(list)
              .ifPresent(why -> problem("backup " + id + " cannot be verified whole: " + why));
        }
      }
    }
    return Optional.of(manifest);
  }

  private Optional<String> verify(StoredFile file) throws IOException {
    var damage = verified.get(file.stored());
    if (damage == null) {
      try {
        SavedGroups.verify(place, file, OutputStream.nullOutputStream());
        if (file.isList()) {
          BlobList.read(place, file, (blob, storedBytes) -> wanted.add(blob));
        }
        bytes += file.bytes();
        files.foundWhole(file.stored());
        damage = Optional.empty();
      } catch (IOException failed) {
        PlaceFiles.requireDamage(failed);
        damage = Optional.of(files.foundDamaged(file.stored(), file.bytes(), failed));
      }
      verified.put(file.stored(), damage);
    }
    return damage;
  }

  private void verifyPacks() throws IOException {
    var reader = new PackReader(place, files);
    var damage =
        new ArrayList<>(
            PackDirectory.forEachBlob(
                place,
                blob -> {
                  if (blob.isIn(wanted) && reader.isWhole(blob)) {
                    blob.addTo(found);
                  }
                }));
    damage.addAll(reader.damage());
    bytes += reader.bytes();
    boolean harmless = found.size() == wanted.size();
    damage.forEach(
        why -> report.accept(harmless ? why + ", but all that is needed has another copy" : why));
  }

  private boolean isWhole(StoredFile file) {
    return verified.getOrDefault(file.stored(), Optional.empty()).isEmpty();
  }

  private void reportLost(Manifest manifest, Function<Manifest, Optional<BackupKeys>> keys)
      throws IOException {
    var lost = new BlobIds();
    for (var file : manifest.files()) {
      if (file.isList() && isWhole(file)) {
        BlobList.read(
            place,
            file,
            (blob, storedBytes) -> {
              if (!found.contains(blob)) {
                lost.add(blob);
              }
            });
      }
    }
    if (lost.size() == 0) {
      return;
    }
    var backup = "backup " + manifest.id();
    long never = manifest.missing().stream().filter(lost::contains).count();
    problem(
        "%s lacks %,d blobs of objects%s"
            .formatted(
                backup,
                lost.size(),
                never == 0 ? "" : ", %,d of which no node had when it was made".formatted(never)));
    var opened = keys.apply(manifest);
    if (opened.isPresent()) {
      var readable =
          manifest.groups().stream()
              .filter(group -> group.files().stream().allMatch(this::isWhole));
      try (var open = opened.get();
          var saved = SavedGroups.temporary(place, open)) {
        saved.forEachAffected(
            readable.toList(), lost, name -> report.accept(backup + " has lost " + name));
      }
    }
  }
}
