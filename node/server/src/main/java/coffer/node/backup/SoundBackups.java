package coffer.node.backup;

import coffer.node.backup.format.BlobIds;
import coffer.node.backup.format.BlobList;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.format.PackDirectory;
import coffer.node.backup.format.PackReader;
import coffer.node.backup.place.PlaceFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds out whether a prune would remove the last backup that can be restored in full. */
final class SoundBackups {
  private final PlaceFiles files;
  private final PackReader packs;
  private final Set<String> unrestorable = new HashSet<>();

  /** The blobs of the oldest backup. Damage to one of them is no reason to keep an older backup. */
  private final BlobIds shared;

  private SoundBackups(PlaceFiles files, String oldest) throws IOException {
    this.files = files;
    packs = new PackReader(files, damage -> {});
    Manifest.Unrestorable.in(files.place()).forEach(note -> unrestorable.add(note.id()));
    shared = new BlobIds(files.scratch());
    try {
      addBlobs(Manifest.of(files.place(), oldest), shared);
    } catch (IOException damaged) {
      PlaceFiles.requireDamage(damaged);
    }
  }

  /**
   * The newest sound backup among those that are due, if none of those that stay is sound. It
   * usually reads the index of one backup, and the blobs that were new in it.
   */
  static Optional<String> toKeep(
      PlaceFiles files, NavigableSet<String> staying, NavigableSet<String> due) throws IOException {
    if (due.isEmpty()) {
      return Optional.empty();
    }
    var backups = new SoundBackups(files, due.getFirst());
    for (var id : Stream.concat(staying.stream(), due.reversed().stream()).toList()) {
      if (backups.isSound(id)) {
        return Optional.of(id).filter(due::contains);
      }
    }
    return Optional.empty();
  }

  private boolean isSound(String id) throws IOException {
    try {
      var manifest = Manifest.of(files.place(), id);
      if (!manifest.wasComplete() || unrestorable.contains(id)) {
        return false;
      }
      for (var file : manifest.files()) {
        SavedGroups.verify(files.place(), file, OutputStream.nullOutputStream());
      }
      var all = new BlobIds(files.scratch());
      addBlobs(manifest, all);
      return hasIntactCopies(all.without(shared));
    } catch (IOException damaged) {
      PlaceFiles.requireDamage(damaged);
      return false;
    }
  }

  private boolean hasIntactCopies(BlobIds wanted) throws IOException {
    var found = new BlobIds(files.scratch());
    PackDirectory.forEachBlob(
        files,
        damage -> {},
        blob -> {
          if (wanted.contains(blob.id()) && packs.isWhole(blob)) {
            found.add(blob.id());
          }
        });
    return found.size() == wanted.size();
  }

  private void addBlobs(Manifest manifest, BlobIds blobs) throws IOException {
    for (var file : manifest.files()) {
      if (file.isList()) {
        BlobList.read(files.place(), file, blobs::add);
      }
    }
  }
}
