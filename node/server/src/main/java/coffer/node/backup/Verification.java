package coffer.node.backup;

import coffer.node.backup.format.BlobIds;
import coffer.node.backup.format.BlobList;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.format.Manifest.StoredFile;
import coffer.node.backup.format.PackDirectory;
import coffer.node.backup.format.PackReader;
import coffer.node.backup.format.PackedBlob;
import coffer.node.backup.format.PlaceLock;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.PlaceFiles;
import coffer.node.backup.resume.VerifiedFiles;
import coffer.node.index.SavedIndex;
import coffer.node.runtime.Count;
import coffer.node.runtime.scratch.Scratch;
import coffer.node.runtime.scratch.ScratchTable;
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
 * The check of whole backups. It reads every file, compares it with its digest, and looks for a
 * blob of every object. With the root key it also opens each index, and authenticates it as a
 * restore does. Damage is noted in the place, so that the next backup does not build on it. Files
 * that an interrupted check has {@linkplain VerifiedFiles found whole} are not read again.
 */
public final class Verification {
  private static final int PROBLEMS_MAX = 1000;

  private final BackupPlace place;
  private final PlaceFiles files;
  private final VerifiedFiles earlier;
  private final Consumer<String> report;
  private final List<String> problems = new ArrayList<>();

  /** The files of indexes that are whole. */
  private final ScratchTable whole;

  /** What is wrong with the others. */
  private final Map<String, String> damaged = new HashMap<>();

  private final BlobIds wanted;
  private final BlobIds found;

  private long bytes;

  /**
   * What was found.
   *
   * @param problems a sentence for each, or for the first thousand
   * @param unopened the backups whose index could not be checked, for want of their root key
   */
  public record Result(
      int backups, long blobs, long bytes, List<String> problems, List<String> unopened) {}

  private Verification(PlaceFiles files, Clock clock, Consumer<String> report) throws IOException {
    this.place = files.place();
    this.files = files;
    this.report = report;
    earlier = new VerifiedFiles(place, files.scratch(), clock);
    whole = files.scratch().table();
    wanted = new BlobIds(files.scratch());
    found = new BlobIds(files.scratch());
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
   * @param keys gives those of a backup, if they can be found
   * @param report receives each problem, each such object, and damage that does no harm
   */
  public static Result run(
      BackupPlace place,
      List<String> ids,
      Clock clock,
      Function<Manifest, Optional<BackupKeys>> keys,
      Consumer<String> report)
      throws IOException {
    try (var lock = PlaceLock.readOnly(place, clock);
        var scratch = Scratch.temporary()) {
      place.repair(report);
      var check = new Verification(new PlaceFiles(place, scratch), clock, report);
      if (check.earlier.count() > 0) {
        report.accept(
            "resuming an interrupted verification: skipping %s"
                .formatted(Count.of(check.earlier.count(), "file")));
      }
      var readable = new ArrayList<String>();
      for (var id : ids) {
        check.verifyIndex(id).ifPresent(manifest -> readable.add(id));
      }
      check.verifyPacks();
      var unopened = new ArrayList<String>();
      for (var id : readable) {
        var sealed = Manifest.read(place, id);
        var lost = check.reportLost(sealed.manifest());
        try (var opened = keys.apply(sealed.manifest()).orElse(null)) {
          if (opened == null) {
            unopened.add(id);
          } else {
            check.readAsRestore(sealed, opened, lost);
          }
        }
      }
      lock.requireHeld();
      check.earlier.end();
      return new Result(
          ids.size(), check.wanted.size(), check.bytes, List.copyOf(check.problems), unopened);
    }
  }

  private void problem(String sentence) {
    if (problems.size() < PROBLEMS_MAX) {
      problems.add(sentence);
    }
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
      var damagedIndex = "backup %s has a damaged index of %s: ".formatted(id, group.name());
      for (var table : group.files()) {
        verify(table).ifPresent(why -> problem(damagedIndex + why));
        if (table.wasDamaged()) {
          problem(damagedIndex + table.name() + " was damaged before the backup");
        }
        var list = table.blobs();
        if (list != null) {
          verify(list)
              .ifPresent(why -> problem("backup " + id + " cannot be verified completely: " + why));
        }
      }
    }
    for (var piece : manifest.auditPieces()) {
      verify(piece).ifPresent(why -> problem("backup " + id + " has a damaged audit log: " + why));
    }
    return Optional.of(manifest);
  }

  private Optional<String> verify(StoredFile file) throws IOException {
    if (!isWhole(file) && !damaged.containsKey(file.stored())) {
      try {
        if (file.isList() || !wasVerified(file.stored(), file.bytes(), file.sha256())) {
          SavedGroups.verify(place, file, OutputStream.nullOutputStream());
          bytes += file.bytes();
          earlier.add(file.stored(), file.sha256());
        }
        if (file.isList()) {
          BlobList.read(place, file, wanted::add);
        }
        files.foundWhole(file.stored());
        whole.add(file.stored());
      } catch (IOException failed) {
        PlaceFiles.requireDamage(failed);
        damaged.put(file.stored(), files.foundDamaged(file.stored(), file.bytes(), failed));
      }
    }
    return Optional.ofNullable(damaged.get(file.stored()));
  }

  private boolean wasVerified(String file, long length, String sha256) {
    return earlier.has(file, sha256) && files.isSound(file, length);
  }

  private void verifyPacks() throws IOException {
    var damage = files.scratch().table();
    var reader =
        new PackReader(files, damage::add, pack -> earlier.add(pack.file(), pack.sha256()));
    PackDirectory.forEachBlob(
        files,
        damage::add,
        blob -> {
          if (wanted.contains(blob.id()) && isWhole(blob, reader)) {
            found.add(blob.id());
          }
        });
    bytes += reader.bytes();
    var harm =
        found.size() == wanted.size() ? ", but everything that is needed has an intact copy" : "";
    damage.forEach("", (why, none) -> report.accept(why + harm));
  }

  private boolean isWhole(PackedBlob blob, PackReader reader) throws IOException {
    boolean all = true;
    for (var part : blob.parts()) {
      var pack = part.pack();
      all &= wasVerified(pack.file(), pack.bytes(), pack.sha256()) || reader.isIntact(part);
    }
    return all;
  }

  private boolean isWhole(StoredFile file) {
    return whole.contains(file.stored());
  }

  /** Returns the blobs that a backup lacks. */
  private BlobIds reportLost(Manifest manifest) throws IOException {
    var lost = new BlobIds(files.scratch());
    if (found.size() == wanted.size()) {
      return lost;
    }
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
      return lost;
    }
    var backup = "backup " + manifest.id();
    long never = lost.size() - lost.without(manifest.neverCopied(files)).size();
    problem(
        "%s is missing %s%s"
            .formatted(
                backup,
                Count.of(lost.size(), "blob"),
                never == 0
                    ? ""
                    : ", %,d of which no node had at the time of the backup".formatted(never)));
    return lost;
  }

  /** Finds what is wrong in files that are as they were written, and names what is lost. */
  private void readAsRestore(Manifest.Sealed sealed, BackupKeys keys, BlobIds lost)
      throws IOException {
    var manifest = sealed.manifest();
    var backup = "backup " + manifest.id();
    if (!sealed.seal().equals(keys.seal(sealed.digest()))) {
      unrestorable(manifest, "has a manifest that was changed");
      return;
    }
    for (var group : manifest.groups()) {
      try (var saved =
          new SavedGroups(files, keys, Optional.of(loss -> report.accept(backup + ": " + loss)))) {
        var index = saved.index(group);
        if (saved.wasDamaged(group)
            && group.files().stream().allMatch(file -> isWhole(file) && !file.wasDamaged())) {
          unrestorable(manifest, "has a damaged index of " + group.name());
        }
        if (manifest.wasRotating()) {
          report.accept(
              "%s was made during a rotation of the root key, so the rows of %s are not authenticated"
                  .formatted(backup, group.name()));
        } else if (index.forgedRows(manifest.unbound()) > 0) {
          unrestorable(manifest, "has index rows that were modified on disk, in " + group.name());
        }
        if (group.files().stream()
            .map(StoredFile::blobs)
            .allMatch(list -> list == null || isWhole(list))) {
          requireListed(manifest, index, lost);
        }
        if (lost.size() > 0) {
          saved.forEachAffected(
              List.of(group), lost, name -> report.accept(backup + " has lost " + name));
        }
      }
    }
  }

  /** Packs are checked against the lists of blobs, whereas a restore goes by the rows. */
  private void requireListed(Manifest manifest, SavedIndex index, BlobIds lost) throws IOException {
    long known = lost.size();
    index.forEachBlob(
        blob -> {
          if (!wanted.contains(blob.blobId())) {
            lost.add(blob.blobId());
          }
        });
    if (lost.size() > known) {
      unrestorable(
          manifest, "refers to " + Count.of(lost.size() - known, "blob") + " that it did not copy");
    }
  }

  private void unrestorable(Manifest manifest, String reason) {
    problem("backup " + manifest.id() + " " + reason);
    try {
      Manifest.Unrestorable.in(place).add(new Manifest.Unrestorable(manifest.id()));
    } catch (IOException readOnly) {
      report.accept(
          "this could not be recorded in " + place + ": do not prune before a new backup");
    }
  }
}
