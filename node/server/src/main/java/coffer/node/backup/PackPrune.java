package coffer.node.backup;

import coffer.node.backup.format.BlobIds;
import coffer.node.backup.format.PackDirectory;
import coffer.node.backup.format.PackReader;
import coffer.node.backup.format.PackWriter;
import coffer.node.backup.format.PackedBlob;
import coffer.node.backup.format.PlaceLock;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.PlaceFiles;
import coffer.node.runtime.scratch.ScratchTable;
import java.io.IOException;
import java.util.List;

/**
 * The deletion of packs. One copy of each needed blob stays, a sound one if there is any. Packs of
 * which more than half is not needed are written anew.
 */
final class PackPrune {
  /** Short lists of packs beyond this number are joined. */
  private static final int LISTS_MAX = 16;

  /** A quarter of a list that is full. */
  private static final long SHORT_BYTES = 10L * PackDirectory.Writer.PIECES;

  /** What {@link #used} has for a pack with a piece of a long blob, since a list has all of one. */
  private static final long FIXED = Integer.MAX_VALUE;

  private final BackupPlace place;
  private final PlaceFiles files;
  private final PackReader reader;
  private final BlobIds needed;

  /** The needed blobs that have a sound copy. */
  private final BlobIds sound;

  /** Those of them that have several. */
  private final BlobIds several;

  /** The needed blobs of which a copy was chosen to stay. */
  private final BlobIds chosen;

  /** The {@link #key}s of these copies. */
  private final ScratchTable staying;

  /** For each pack that is listed, the length of what stays in it. */
  private final ScratchTable used;

  /** The lists that name something that goes. */
  private final ScratchTable changed;

  private final ScratchTable damaged;
  private final ScratchTable written;
  private long shortLists;
  private long deletedBytes;

  /** Reads the lists; changes nothing yet. */
  PackPrune(PlaceFiles files, BlobIds needed) throws IOException {
    this.place = files.place();
    this.files = files;
    this.needed = needed;
    var scratch = files.scratch();
    reader = new PackReader(files, sentence -> {});
    sound = new BlobIds(scratch);
    several = new BlobIds(scratch);
    chosen = new BlobIds(scratch);
    staying = scratch.table();
    used = scratch.table();
    changed = scratch.table();
    damaged = scratch.table();
    written = scratch.table();
    PackDirectory.forEachBlob(
        files,
        sentence -> {},
        blob -> {
          if (needed.contains(blob.id()) && blob.isSound(files) && !sound.add(blob.id())) {
            several.add(blob.id());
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
   * @param never blobs that no node had when a backup was made
   * @return length of the packs that were deleted
   */
  long delete(PlaceLock lock, BlobIds never) throws IOException {
    files.forEach(PackDirectory.FOLDER, this::choose);
    if (sound.without(chosen).size() > 0) {
      throw unreadable();
    }
    listAnew();
    lock.requireHeld();
    // A list that is lost may come back from a copy of the place, and then needs its packs.
    boolean allListed =
        chosen.size() == needed.size() || needed.without(chosen).without(never).size() == 0;
    files.forEach(
        PackDirectory.FOLDER,
        (list, bytes) -> {
          if (!written.contains(list) && (damaged.contains(list) ? allListed : goes(list, bytes))) {
            place.delete(list);
          }
        });
    deleteUnlisted(allListed);
    return deletedBytes;
  }

  private static IOException unreadable() {
    return new IOException(
        "no pack was deleted, since some cannot be read: run coffer backup verify");
  }

  /** Chooses the copies in a list that stay. */
  private void choose(String list, long bytes) throws IOException {
    var going = new long[1];
    var blobs =
        PackedBlob.assembled(
            blob -> {
              if (needed.contains(blob.id()) && !chosen.contains(blob.id()) && isBest(blob)) {
                keep(list, blob);
                going[0] -= blob.parts().size();
              }
            });
    var damage =
        PackDirectory.read(
            files,
            list,
            pack -> {
              used.add(pack.file());
              going[0] += pack.pieces().size();
              blobs.visit(pack);
            });
    if (damage.isPresent()) {
      damaged.add(list);
    } else if (going[0] > 0) {
      changed.add(list);
    } else if (bytes < SHORT_BYTES) {
      shortLists++;
    }
  }

  /** A damaged copy stays if there is no other, and one of several is read before the others go. */
  private boolean isBest(PackedBlob blob) throws IOException {
    return several.contains(blob.id())
        ? reader.isWhole(blob)
        : blob.isSound(files) || !sound.contains(blob.id());
  }

  private void keep(String list, PackedBlob blob) {
    chosen.add(blob.id());
    staying.put(key(list, blob), 0);
    for (var part : blob.parts()) {
      var pack = part.pack().file();
      used.put(
          pack,
          used.get(pack).orElse(0) + (blob.parts().size() > 1 ? FIXED : part.piece().bytes()));
    }
  }

  /** Tells a copy from the others, and from its entries in other lists. */
  private static String key(String list, PackedBlob blob) {
    var first = blob.parts().getFirst();
    return list + first.pack().name() + first.piece().offset();
  }

  /** Whether a list that is whole is replaced by others. */
  private boolean goes(String list, long bytes) {
    return changed.contains(list) || (shortLists > LISTS_MAX && bytes < SHORT_BYTES);
  }

  /** Writes new lists for the copies that stay in the lists that go. */
  private void listAnew() throws IOException {
    var kept = new PackDirectory.Writer(place, written::put);
    try (var moved = new PackWriter(place, written::put)) {
      files.forEach(
          PackDirectory.FOLDER,
          (list, bytes) -> {
            if (!damaged.contains(list) && goes(list, bytes)) {
              listAnew(list, kept, moved);
            }
          });
      moved.finish();
    }
    kept.end();
  }

  private void listAnew(String list, PackDirectory.Writer kept, PackWriter moved)
      throws IOException {
    PackDirectory.Visitor<PackedBlob> visitor =
        blob -> {
          if (staying.contains(key(list, blob)) && !moveIfSparse(blob.parts().getFirst(), moved)) {
            blob.parts().forEach(part -> kept.add(part.pack(), List.of(part.piece())));
            if (kept.isFull()) {
              kept.end();
            }
          }
        };
    if (PackDirectory.read(files, list, PackedBlob.assembled(visitor)).isPresent()) {
      throw unreadable();
    }
  }

  /** Returns whether the blob was moved out of a pack of which more than half is not needed. */
  private boolean moveIfSparse(PackedBlob.Part part, PackWriter to) throws IOException {
    var piece = part.piece();
    return 2 * used.get(part.pack().file()).orElseThrow() < part.pack().bytes()
        && reader.read(
            part,
            (number, bytes, length) ->
                to.add(piece.blob(), piece.storedBytes(), number, bytes, 0, length));
  }

  /**
   * Deletes the packs that were given up.
   *
   * @param unknown whether also those that no list had, as of interrupted backups
   */
  private void deleteUnlisted(boolean unknown) throws IOException {
    var now = files.now();
    var listed = files.scratch().table();
    // The packs of a list that is lost or damaged cannot be told from others.
    var whole = new boolean[] {true};
    written.forEach("", (file, bytes) -> whole[0] &= now.has(file, bytes));
    now.forEach(
        PackDirectory.FOLDER,
        (list, bytes) ->
            whole[0] &= PackDirectory.read(now, list, pack -> listed.add(pack.file())).isEmpty());
    now.forEach(
        PackDirectory.PACKS,
        (pack, bytes) -> {
          if (whole[0] && !listed.contains(pack) && (unknown || used.contains(pack))) {
            place.delete(pack);
            deletedBytes += bytes;
          }
        });
  }
}
