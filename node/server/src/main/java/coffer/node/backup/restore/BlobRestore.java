package coffer.node.backup.restore;

import coffer.node.backup.NodeConnection;
import coffer.node.backup.SavedGroups;
import coffer.node.backup.format.BlobIds;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.format.PackDirectory;
import coffer.node.backup.format.PackReader;
import coffer.node.backup.format.PackedBlob;
import coffer.node.backup.place.PlaceFiles;
import coffer.node.backup.service.NodeCall;
import coffer.node.backup.service.NodeCall.Chunk;
import coffer.node.runtime.Count;
import coffer.node.runtime.pace.Heartbeat;
import coffer.node.runtime.scratch.ScratchTable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The way of blobs from a place to a node, each from the first of its copies that is whole. */
final class BlobRestore {

  private final PlaceFiles files;
  private final PackReader reader;
  private final NodeConnection node;
  private final Consumer<String> progress;
  private final Heartbeat heartbeat;
  private final ScratchTable told;
  private final Redundancy redundancy;
  private final List<Chunk> chunks = new ArrayList<>();
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private long count;

  /** Called when a pack turns out to be damaged; ends the restore by throwing. */
  @FunctionalInterface
  interface OnDamage {
    void check() throws IOException;
  }

  BlobRestore(PlaceFiles files, NodeConnection node, Consumer<String> progress) {
    this.files = files;
    this.node = node;
    this.progress = progress;
    heartbeat = new Heartbeat(progress);
    redundancy = new Redundancy(node, files.scratch());
    told = files.scratch().table();
    reader = new PackReader(files, this::tell);
  }

  /** The wanted blobs that have no sound copy. Reads only packs that are in doubt. */
  BlobIds lacking(BlobIds wanted) throws IOException {
    var there = new BlobIds(files.scratch());
    PackDirectory.forEachBlob(
        files,
        this::tell,
        blob -> {
          if (wanted.contains(blob.id()) && isUsable(blob)) {
            there.add(blob.id());
          }
        });
    return without(wanted, there);
  }

  private BlobIds without(BlobIds all, BlobIds some) throws IOException {
    return some.size() == all.size() ? new BlobIds(files.scratch()) : all.without(some);
  }

  /** Whether any of these blobs was lost in the place, and not before it could be copied. */
  boolean hasLost(Manifest manifest, BlobIds lacking) throws IOException {
    return lacking.size() > 0 && lacking.without(manifest.neverCopied(files)).size() > 0;
  }

  private boolean isUsable(PackedBlob blob) throws IOException {
    if (blob.isSound(files)) {
      return true;
    }
    boolean all = true;
    for (var part : blob.parts()) {
      all &= reader.isIntact(part);
    }
    return all;
  }

  /**
   * Writes blobs to the nodes of a group.
   *
   * @param ids gives the id that a blob gets
   * @param again whether to ask first which of them an earlier attempt has written. A saved
   *     position would not do, since nodes delete blobs that no row names for long
   * @return the wanted blobs that have no whole copy
   */
  BlobIds restore(
      String group, BlobIds wanted, UnaryOperator<String> ids, boolean again, OnDamage onDamage)
      throws IOException {
    var done = again ? redundancy.whole(group, wanted, ids) : new BlobIds(files.scratch());
    if (done.size() > 0) {
      count += done.size();
      progress.accept(Count.of(done.size(), "blob") + " already restored by an earlier attempt");
    }
    if (done.size() < wanted.size()) {
      PackDirectory.forEachBlob(
          files,
          this::tell,
          blob -> {
            if (wanted.contains(blob.id()) && !done.contains(blob.id()) && isUsable(blob)) {
              if (restore(group, blob, ids.apply(blob.id()))) {
                done.add(blob.id());
                count++;
              } else {
                onDamage.check();
              }
            }
          });
      send(group);
    }
    return without(wanted, done);
  }

  /**
   * Number of the restored blobs that lack a copy or a shard.
   *
   * @param lost those of the wanted blobs that were not restored
   */
  long incomplete(String group, BlobIds wanted, BlobIds lost, UnaryOperator<String> ids)
      throws IOException {
    return redundancy.lacking(group, lost.size() == 0 ? wanted : wanted.without(lost), ids);
  }

  /** Returns false at a damaged piece; the node gives up a blob whose end does not come. */
  private boolean restore(String group, PackedBlob blob, String id) throws IOException {
    for (var part : blob.parts()) {
      PackReader.Chunks sending =
          (number, chunk, length) -> {
            if (bytes.size() + length > NodeCall.DATA_BYTES_MAX
                || chunks.size() == NodeCall.CHUNKS_MAX) {
              send(group);
            }
            chunks.add(new Chunk(id, number, part.piece().storedBytes()));
            bytes.write(chunk, 0, length);
          };
      if (!reader.read(part, sending)) {
        return false;
      }
    }
    return true;
  }

  private void send(String group) throws IOException {
    if (!chunks.isEmpty()) {
      node.call(new NodeCall.WriteChunks(group, List.copyOf(chunks)), bytes.toByteArray());
      chunks.clear();
      bytes.reset();
    }
    heartbeat.offer(() -> Count.of(count, "blob") + " restored so far");
  }

  private void tell(String damage) {
    if (told.add(damage)) {
      progress.accept(damage);
    }
  }

  /** Number of the blobs that were written. */
  long count() {
    return count;
  }

  /** The end of a restore that was not told to go on past damage. */
  static IOException refusal(Manifest manifest, long objects) {
    return new SavedGroups.DamagedFileException(
        ("backup %s has lost the data of %s, so nothing was restored: --skip-damaged restores"
                + " the others, and --backup selects another backup")
            .formatted(manifest.id(), Count.of(objects, "object")));
  }
}
