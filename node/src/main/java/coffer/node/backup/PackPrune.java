package coffer.node.backup;

import coffer.node.backup.PackDirectory.Pack;
import coffer.node.backup.PackDirectory.Piece;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.PlaceFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The deletion of packs. One copy of each needed blob stays, a sound one if there is any. Packs of
 * which more than half is not needed are written anew.
 */
final class PackPrune {
  /** Lists of packs beyond this number are joined. */
  private static final int LISTS_MAX = 16;

  private final BackupPlace place;
  private final PlaceFiles files;
  private final BlobIds needed;

  /** The needed blobs that have a sound copy. */
  private final BlobIds sound = new BlobIds();

  /** Those of them that have several. */
  private final BlobIds several = new BlobIds();

  /** The needed blobs of which a copy was chosen to stay. */
  private final BlobIds chosen = new BlobIds();

  private final List<Pack> kept = new ArrayList<>();

  /** The files of all packs that were listed. */
  private final Set<String> listed = new HashSet<>();

  private boolean changed;
  private long deletedBytes;

  /** Reads the lists; changes nothing yet. */
  PackPrune(BackupPlace place, PlaceFiles files, BlobIds needed) throws IOException {
    this.place = place;
    this.files = files;
    this.needed = needed;
    PackDirectory.forEachBlob(
        place,
        blob -> {
          if (blob.isIn(needed) && blob.isSound(files) && !blob.addTo(sound)) {
            blob.addTo(several);
          }
        });
  }

  boolean hasSound(String blob) {
    return sound.contains(blob);
  }

  /**
   * Lists what stays before anything is deleted: in between, packs are listed twice, which is
   * harmless.
   *
   * @return length of the packs that were deleted
   */
  long delete(PlaceLock lock, Collection<Manifest> staying) throws IOException {
    var before = place.list(PackDirectory.FOLDER).keySet();
    var damaged = new HashSet<String>();
    changed = before.size() > LISTS_MAX;
    try (var writer = new PackWriter(place)) {
      var reader = new PackReader(place, files);
      for (var name : before) {
        List<Pack> list;
        try {
          list = PackDirectory.read(place, name);
        } catch (IOException failed) {
          PlaceFiles.requireDamage(failed);
          damaged.add(name);
          continue;
        }
        sift(list, reader, writer);
      }
      writer.finish();
      lock.requireHeld();
    }
    if (sound.without(chosen).size() > 0) {
      throw new IOException(
          "no pack was deleted, since some cannot be read: run coffer backup verify");
    }
    // A list that is lost may come back from a copy of the place, and then needs its packs.
    staying.forEach(
        manifest -> manifest.missing().stream().filter(needed::contains).forEach(chosen::add));
    boolean allListed = chosen.size() == needed.size();
    var joined = changed && !kept.isEmpty() ? PackDirectory.write(place, kept) : "";
    for (var name : before) {
      if (!name.equals(joined) && (damaged.contains(name) ? allListed : changed)) {
        place.delete(name);
      }
    }
    deleteUnlisted(allListed);
    return deletedBytes;
  }

  /** Keeps or moves the chosen copies in the packs of a list. */
  private void sift(List<Pack> list, PackReader reader, PackWriter writer) throws IOException {
    var staying = Collections.newSetFromMap(new IdentityHashMap<Piece, Boolean>());
    for (var blob : PackedBlob.in(list)) {
      if (blob.isIn(needed) && !blob.isIn(chosen) && isBest(blob, reader)) {
        blob.addTo(chosen);
        blob.parts().forEach(part -> staying.add(part.piece()));
      }
    }
    for (var pack : list) {
      listed.add(pack.file());
      var pieces = pack.pieces().stream().filter(staying::contains).toList();
      changed |= pieces.size() < pack.pieces().size();
      if (pieces.isEmpty()) {
        continue;
      }
      var content = isWorthKeeping(pack, pieces) ? Optional.<byte[]>empty() : reader.content(pack);
      if (content.isPresent()) {
        changed = true;
        move(content.get(), pieces, writer);
      } else {
        kept.add(new Pack(pack.name(), pack.bytes(), pack.sha256(), pieces));
      }
    }
  }

  /** A damaged copy stays if there is no other, and one of several is read before the others go. */
  private boolean isBest(PackedBlob blob, PackReader reader) throws IOException {
    return blob.isIn(several) ? reader.isWhole(blob) : blob.isSound(files) || !blob.isIn(sound);
  }

  /** A piece of a long blob stays where it is, since a list has all of a blob. */
  private static boolean isWorthKeeping(Pack pack, List<Piece> pieces) {
    long used = pieces.stream().mapToLong(Piece::bytes).sum();
    return 2 * used >= pack.bytes()
        || pieces.stream().anyMatch(piece -> piece.bytes() < piece.storedBytes());
  }

  private static void move(byte[] content, List<Piece> pieces, PackWriter writer)
      throws IOException {
    for (var piece : pieces) {
      piece.forEachChunk(
          (number, offset, length) ->
              writer.add(piece.blob(), piece.storedBytes(), number, content, offset, length));
    }
  }

  /**
   * Deletes the packs that were given up.
   *
   * @param unknown whether also those that no list had, as of interrupted backups
   */
  private void deleteUnlisted(boolean unknown) throws IOException {
    var staying = new HashSet<String>();
    for (var name : place.list(PackDirectory.FOLDER).keySet()) {
      try {
        PackDirectory.read(place, name).forEach(pack -> staying.add(pack.file()));
      } catch (IOException damaged) {
        // Its packs cannot be told from others.
        PlaceFiles.requireDamage(damaged);
        return;
      }
    }
    for (var file : place.list(PackDirectory.PACKS).entrySet()) {
      if (!staying.contains(file.getKey()) && (unknown || listed.contains(file.getKey()))) {
        place.delete(file.getKey());
        deletedBytes += file.getValue();
      }
    }
  }
}
