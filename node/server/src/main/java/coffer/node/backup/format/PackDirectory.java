package coffer.node.backup.format;

import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.PlaceFiles;
import coffer.node.storage.disk.ChunkLayout;
import coffer.stage.Reason;
import coffer.store.checksum.Hashes;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Lists of packs, the files of the blobs' chunks, in {@code directories/<SHA-256 of the file>}. All
 * backups of a place share them.
 *
 * <p>The file: {@code CPD1} (u32); for each pack its name (16 bytes), its length (u64), its SHA-256
 * (32 bytes), the number of its pieces (u32), and for each piece the blob's id (16 bytes), the
 * blob's stored length (u64), the number of the first chunk (u32), the offset in the pack (u32) and
 * the length (u32).
 */
public final class PackDirectory {
  public static final String FOLDER = "directories";
  public static final String PACKS = "packs";

  private static final int MAGIC = 0x43504431;
  private static final int SLICE_BYTES = 256 << 10;

  private PackDirectory() {}

  /**
   * A pack.
   *
   * @param name 32 hex digits
   */
  public record Pack(String name, long bytes, String sha256, List<Piece> pieces) {
    public String file() {
      return PACKS + "/" + name;
    }
  }

  /**
   * Successive chunks of a blob.
   *
   * @param high the first half of the blob's id
   */
  public record Piece(
      long high, long low, long storedBytes, int firstChunk, int offset, int bytes) {
    public String blob() {
      return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
    }

    /** Visits the chunks in order. */
    void forEachChunk(ChunkVisitor visitor) throws IOException {
      int number = firstChunk;
      for (int at = 0; at < bytes; at += ChunkLayout.CHUNK_BYTES) {
        int length = Math.min(ChunkLayout.CHUNK_BYTES, bytes - at);
        visitor.chunk(number++, offset + at, length);
      }
    }
  }

  /** A receiver of chunks. */
  @FunctionalInterface
  interface ChunkVisitor {
    /**
     * @param offset in the pack
     */
    void chunk(int number, int offset, int length) throws IOException;
  }

  /** The writer of lists, which are short enough for memory. */
  public static final class Writer {
    /** A list with this many pieces is full; it has 2.5 MiB, or 6 if each has a pack. */
    public static final int PIECES = 1 << 16;

    private final BackupPlace place;
    private final BackupPlace.Visitor written;
    private final List<Pack> packs = new ArrayList<>();
    private int pieces;

    /**
     * @param written receives each list
     */
    public Writer(BackupPlace place, BackupPlace.Visitor written) {
      this.place = place;
      this.written = written;
    }

    /** Adds pieces of a pack. */
    public void add(Pack pack, List<Piece> of) {
      if (packs.isEmpty() || !packs.getLast().name.equals(pack.name)) {
        packs.add(new Pack(pack.name, pack.bytes, pack.sha256, new ArrayList<>()));
      }
      packs.getLast().pieces.addAll(of);
      pieces += of.size();
    }

    public boolean isFull() {
      return pieces >= PIECES;
    }

    /** Writes what was added as one list. Only between blobs: a list has all of a blob. */
    public void end() throws IOException {
      if (packs.isEmpty()) {
        return;
      }
      var content = encode(packs);
      var name = FOLDER + "/" + Manifest.sha256(content);
      place.write(name, content);
      written.file(name, content.length);
      packs.clear();
      pieces = 0;
    }
  }

  private static byte[] encode(List<Pack> packs) throws IOException {
    var bytes = new ByteArrayOutputStream();
    var out = new DataOutputStream(bytes);
    out.writeInt(MAGIC);
    for (var pack : packs) {
      out.write(HexFormat.of().parseHex(pack.name));
      out.writeLong(pack.bytes);
      out.write(HexFormat.of().parseHex(pack.sha256));
      out.writeInt(pack.pieces.size());
      for (var piece : pack.pieces) {
        out.writeLong(piece.high);
        out.writeLong(piece.low);
        out.writeLong(piece.storedBytes);
        out.writeInt(piece.firstChunk);
        out.writeInt(piece.offset);
        out.writeInt(piece.bytes);
      }
    }
    return bytes.toByteArray();
  }

  /** A receiver of packs, or of the blobs in them. */
  @FunctionalInterface
  public interface Visitor<T> {
    void visit(T found) throws IOException;
  }

  /**
   * Visits the packs of a list, after all of it was compared with its digest. It goes by way of the
   * disk, since a prune of an earlier release has joined all lists into one.
   *
   * @return a sentence if it is damaged; nothing was visited then
   */
  public static Optional<String> read(PlaceFiles files, String name, Visitor<Pack> visitor)
      throws IOException {
    var copy = Files.createTempFile(files.scratch().folder(), "directory-", "");
    try {
      try (var out = Files.newOutputStream(copy)) {
        var damage = fetch(files, name, out);
        if (damage.isPresent()) {
          return damage;
        }
      }
      try (var in = Files.newInputStream(copy)) {
        return decode(in, visitor)
            ? Optional.empty()
            : Optional.of(name + " in " + files.place() + " was written by a later release");
      }
    } finally {
      Files.deleteIfExists(copy);
    }
  }

  private static Optional<String> fetch(PlaceFiles files, String name, OutputStream to)
      throws IOException {
    var digest = Hashes.sha256();
    try (var in = new DigestInputStream(files.place().read(name), digest)) {
      for (var slice = in.readNBytes(SLICE_BYTES);
          slice.length > 0;
          slice = in.readNBytes(SLICE_BYTES)) {
        try {
          to.write(slice);
        } catch (IOException full) {
          throw files.scratch().failure(full);
        }
      }
    } catch (IOException failed) {
      PlaceFiles.requireDamage(failed);
      return Optional.of(Reason.of(failed));
    }
    return name.equals(FOLDER + "/" + HexFormat.of().formatHex(digest.digest()))
        ? Optional.empty()
        : Optional.of(name + " in " + files.place() + " is damaged");
  }

  /** Visits the packs of a list; false if it is in another format. */
  static boolean decode(InputStream list, Visitor<Pack> visitor) throws IOException {
    var in = new DataInputStream(new BufferedInputStream(list));
    if (in.available() < Integer.BYTES || in.readInt() != MAGIC) {
      return false;
    }
    for (var id = in.readNBytes(16); id.length > 0; id = in.readNBytes(16)) {
      visitor.visit(decode(HexFormat.of().formatHex(id), in));
    }
    return true;
  }

  private static Pack decode(String name, DataInputStream in) throws IOException {
    long bytes = in.readLong();
    var digest = HexFormat.of().formatHex(in.readNBytes(32));
    var pieces = new ArrayList<Piece>();
    for (int left = in.readInt(); left > 0; left--) {
      pieces.add(
          new Piece(
              in.readLong(),
              in.readLong(),
              in.readLong(),
              in.readInt(),
              in.readInt(),
              in.readInt()));
    }
    return new Pack(name, bytes, digest, pieces);
  }

  /**
   * Visits each whole copy of a blob in a place.
   *
   * @param damage receives a sentence for each list that is damaged, and was passed over
   */
  public static void forEachBlob(
      PlaceFiles files, Consumer<String> damage, Visitor<PackedBlob> visitor) throws IOException {
    files.forEach(
        FOLDER,
        (name, bytes) -> read(files, name, PackedBlob.assembled(visitor)).ifPresent(damage));
  }
}
