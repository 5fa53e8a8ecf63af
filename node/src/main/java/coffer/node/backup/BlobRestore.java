package coffer.node.backup;

import coffer.node.backup.NodeCall.Chunk;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.PlaceFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The way of blobs from a place to a node, each from the first of its copies that is whole. */
final class BlobRestore {
  private static final long PROGRESS_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

  private final BackupPlace place;
  private final PlaceFiles files;
  private final PackReader reader;
  private final NodeConnection node;
  private final Consumer<String> progress;
  private final Set<String> told = new HashSet<>();
  private final List<Chunk> chunks = new ArrayList<>();
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private long count;
  private long reportedAt = System.nanoTime();

  /** Called when a pack turns out to be damaged; ends the restore by throwing. */
  @FunctionalInterface
  interface OnDamage {
    void check() throws IOException;
  }

  BlobRestore(BackupPlace place, NodeConnection node, Consumer<String> progress)
      throws IOException {
    this.place = place;
    this.node = node;
    this.progress = progress;
    files = new PlaceFiles(place);
    reader = new PackReader(place, files);
  }

  /** The wanted blobs that have no sound copy. Reads only packs that are in doubt. */
  BlobIds lacking(BlobIds wanted) throws IOException {
    var there = new BlobIds();
    var directories =
        PackDirectory.forEachBlob(
            place,
            blob -> {
              if (blob.isIn(wanted) && isUsable(blob)) {
                blob.addTo(there);
              }
            });
    tell(directories);
    tell(reader.damage());
    return wanted.without(there);
  }

  private boolean isUsable(PackedBlob blob) throws IOException {
    return blob.isSound(files) || reader.isWhole(blob);
  }

  /**
   * Writes blobs to the nodes of a group.
   *
   * @param ids gives the id that a blob gets
   * @return the wanted blobs that have no whole copy
   */
  BlobIds restore(String group, BlobIds wanted, UnaryOperator<String> ids, OnDamage onDamage)
      throws IOException {
    var done = new BlobIds();
    if (wanted.size() > 0) {
      var directories =
          PackDirectory.forEachBlob(
              place,
              blob -> {
                if (blob.isIn(wanted) && !blob.isIn(done) && isUsable(blob)) {
                  if (restore(group, blob, ids)) {
                    blob.addTo(done);
                    count++;
                  } else {
                    tell(reader.damage());
                    onDamage.check();
                  }
                }
              });
      send(group);
      tell(directories);
      tell(reader.damage());
    }
    return wanted.without(done);
  }

  /** Returns false at a damaged pack; the node gives up a blob whose end does not come. */
  private boolean restore(String group, PackedBlob blob, UnaryOperator<String> ids)
      throws IOException {
    for (var part : blob.parts()) {
      var pack = reader.content(part.pack());
      if (pack.isEmpty()) {
        return false;
      }
      var piece = part.piece();
      var id = ids.apply(piece.blob());
      piece.forEachChunk(
          (number, offset, length) -> {
            if (bytes.size() + length > NodeCall.DATA_BYTES_MAX) {
              send(group);
            }
            chunks.add(new Chunk(id, number, piece.storedBytes()));
            bytes.write(pack.get(), offset, length);
          });
    }
    return true;
  }

  private void send(String group) throws IOException {
    if (!chunks.isEmpty()) {
      node.call(new NodeCall.WriteChunks(group, List.copyOf(chunks)), bytes.toByteArray());
      chunks.clear();
      bytes.reset();
    }
    if (System.nanoTime() - reportedAt > PROGRESS_INTERVAL_NS) {
      reportedAt = System.nanoTime();
      progress.accept("%,d blobs restored so far".formatted(count));
    }
  }

  private void tell(List<String> damage) {
    damage.stream().filter(told::add).forEach(progress);
  }

  /** Number of the blobs that were written. */
  long count() {
    return count;
  }

  /** The end of a restore that was not told to go on past damage. */
  static IOException refusal(Manifest manifest, long objects) {
    return new SavedGroups.DamagedFileException(
        ("backup %s has lost the data of %,d objects, so none was restored: --skip-damaged restores"
                + " the others, and --backup takes another backup")
            .formatted(manifest.id(), objects));
  }
}
