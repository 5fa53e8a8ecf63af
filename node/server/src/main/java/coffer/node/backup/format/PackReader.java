package coffer.node.backup.format;

import coffer.node.backup.format.PackDirectory.Pack;
import coffer.node.backup.place.PlaceFiles;
import coffer.node.runtime.scratch.ScratchTable;
import coffer.node.storage.disk.ChunkLayout;
import coffer.store.checksum.Hashes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/** The reading of packs, each whole and verified. What it finds is noted in the place. */
public final class PackReader {

  private static final long WHOLE = 1;
  private static final long DAMAGED = 0;

  private final PlaceFiles files;
  private final Consumer<String> damage;
  private final Consumer<Pack> whole;
  private final byte[] slice = new byte[ChunkLayout.CHUNK_BYTES];

  /** The state of the packs that were read. */
  private final ScratchTable checked;

  private long bytes;

  /** The last pack whose content was read: the next blob often begins in it. */
  private String held = "";

  /** Outside the heap, of which a pack would take a large part. */
  private ByteBuffer content = ByteBuffer.allocate(0);

  /** A receiver of chunks, which are valid during the call. */
  @FunctionalInterface
  public interface Chunks {
    void chunk(int number, byte[] bytes, int length) throws IOException;
  }

  /**
   * @param damage receives a sentence for each pack that is missing or damaged
   * @param whole receives the others
   */
  public PackReader(PlaceFiles files, Consumer<String> damage, Consumer<Pack> whole) {
    this.files = files;
    this.damage = damage;
    this.whole = whole;
    checked = files.scratch().table();
  }

  public PackReader(PlaceFiles files, Consumer<String> damage) {
    this(files, damage, pack -> {});
  }

  /**
   * Visits the chunks of a piece; returns false if it is missing or damaged.
   *
   * @throws IOException when the place does not tell
   */
  public boolean read(PackedBlob.Part part, Chunks visitor) throws IOException {
    if (!load(part)) {
      return false;
    }
    part.piece()
        .forEachChunk(
            (number, offset, length) -> {
              content.get(offset, slice, 0, length);
              visitor.chunk(number, slice, length);
            });
    return true;
  }

  /** Reads the pack of a piece into memory, and returns whether the piece is intact. */
  private boolean load(PackedBlob.Part part) throws IOException {
    var pack = part.pack();
    if (!held.equals(pack.name())) {
      held = "";
      if (content.capacity() < pack.bytes()) {
        content = ByteBuffer.allocateDirect((int) Math.max(pack.bytes(), PackWriter.PACK_BYTES));
      }
      if (checked.get(pack.name()).orElse(WHOLE) == DAMAGED
          || !check(pack, Optional.of(content.clear()))) {
        loadDamaged(pack);
      }
      held = pack.name();
    }
    return isWhole(pack) || matchesChecksum(part.piece());
  }

  private void loadDamaged(Pack pack) throws IOException {
    content.clear();
    try (var in = Channels.newChannel(files.place().readDamaged(pack.file()))) {
      while (content.hasRemaining()) {
        if (in.read(content) < 0) {
          return;
        }
      }
    } catch (IOException failed) {
      PlaceFiles.requireDamage(failed);
    }
  }

  /** False in the packs of releases before 0.5.0, whose pieces have no checksums. */
  private boolean matchesChecksum(PackDirectory.Piece piece) {
    int end = piece.offset() + piece.bytes();
    if (end + PackWriter.CHECKSUM_BYTES > content.position()) {
      return false;
    }
    var checksum = new CRC32C();
    checksum.update(content.slice(piece.offset(), piece.bytes()));
    return (int) checksum.getValue() == content.getInt(end);
  }

  /** Whether a piece can be read, even if its pack is damaged elsewhere. */
  public boolean isIntact(PackedBlob.Part part) throws IOException {
    return isWhole(part.pack()) || load(part);
  }

  /** Whether a pack matches its digest; reads it once. */
  public boolean isWhole(Pack pack) throws IOException {
    var known = checked.get(pack.name());
    return known.isPresent() ? known.getAsLong() == WHOLE : check(pack, Optional.empty());
  }

  /** Whether all packs of a copy do. */
  public boolean isWhole(PackedBlob blob) throws IOException {
    boolean all = true;
    for (var part : blob.parts()) {
      all &= isWhole(part.pack());
    }
    return all;
  }

  private boolean check(Pack pack, Optional<ByteBuffer> into) throws IOException {
    try {
      compare(pack, into);
    } catch (IOException failed) {
      PlaceFiles.requireDamage(failed);
      checked.put(pack.name(), DAMAGED);
      damage.accept(files.foundDamaged(pack.file(), pack.bytes(), failed));
      return false;
    }
    checked.put(pack.name(), WHOLE);
    bytes += pack.bytes();
    files.foundWhole(pack.file());
    whole.accept(pack);
    return true;
  }

  private void compare(Pack pack, Optional<ByteBuffer> into) throws IOException {
    var digest = Hashes.sha256();
    long length = 0;
    try (var in = files.place().read(pack.file())) {
      for (int got = in.read(slice); got >= 0; got = in.read(slice)) {
        length += got;
        if (length > pack.bytes()) {
          break;
        }
        digest.update(slice, 0, got);
        if (into.isPresent()) {
          into.get().put(slice, 0, got);
        }
      }
    }
    if (length != pack.bytes()
        || !HexFormat.of().formatHex(digest.digest()).equals(pack.sha256())) {
      throw new IOException(pack.file() + " in " + files.place() + " is damaged");
    }
  }

  /** Length of the whole packs that were read. */
  public long bytes() {
    return bytes;
  }
}
