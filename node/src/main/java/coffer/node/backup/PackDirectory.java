package coffer.node.backup;

import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.PlaceFiles;
import coffer.node.blob.disk.ChunkLayout;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Lists of packs, the files of the blobs' chunks, in {@code directories/<SHA-256 of the file>}. All
 * backups of a place share them.
 *
 * <p>The file: {@code CPD1} (u32); for each pack its name (16 bytes), its length (u64), its SHA-256
 * (32 bytes), the number of its pieces (u32), and for each piece the blob's id (16 bytes), the
 * blob's stored length (u64), the number of the first chunk (u32), the offset in the pack (u32) and
 * the length (u32).
 */
final class PackDirectory {
  static final String FOLDER = "directories";
  static final String PACKS = "packs";

  private static final int MAGIC = 0x43504431;

  private PackDirectory() {}

  /**
   * A pack.
   *
   * @param name 32 hex digits
   */
  record Pack(String name, long bytes, String sha256, List<Piece> pieces) {
    String file() {
      return PACKS + "/" + name;
    }
  }

  /**
   * Successive chunks of a blob.
   *
   * @param high the first half of the blob's id
   */
  record Piece(long high, long low, long storedBytes, int firstChunk, int offset, int bytes) {
    String blob() {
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

  /** Writes a list; returns its name. */
  static String write(BackupPlace place, List<Pack> packs) throws IOException {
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
    var content = bytes.toByteArray();
    var name = FOLDER + "/" + Manifest.sha256(content);
    place.write(name, content);
    return name;
  }

  /**
   * Reads a list.
   *
   * @throws IOException when it is damaged
   */
  static List<Pack> read(BackupPlace place, String name) throws IOException {
    byte[] content;
    try (var in = place.read(name)) {
      content = in.readAllBytes();
    }
    if (!name.equals(FOLDER + "/" + Manifest.sha256(content))) {
      throw new IOException(name + " in " + place + " is damaged");
    }
    var packs = new ArrayList<Pack>();
    try (var in = new DataInputStream(new BufferedInputStream(new ByteArrayInputStream(content)))) {
      if (in.readInt() != MAGIC) {
        throw new IOException(name + " in " + place + " was written by a later release");
      }
      while (in.available() > 0) {
        var id = HexFormat.of().formatHex(in.readNBytes(16));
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
        packs.add(new Pack(id, bytes, digest, pieces));
      }
    }
    return packs;
  }

  /** A receiver of lists, or of the blobs in them. */
  @FunctionalInterface
  interface Visitor<T> {
    void visit(T found) throws IOException;
  }

  /**
   * Visits the lists of a place, one at a time. A list has every piece of its blobs, or the blob
   * was lost while it was copied.
   *
   * @return a sentence for each list that is damaged, and was passed over
   */
  static List<String> forEach(BackupPlace place, Visitor<List<Pack>> visitor) throws IOException {
    var damage = new ArrayList<String>();
    for (var name : place.list(FOLDER).keySet()) {
      List<Pack> list;
      try {
        list = read(place, name);
      } catch (IOException failed) {
        PlaceFiles.requireDamage(failed);
        damage.add(String.valueOf(failed.getMessage()));
        continue;
      }
      visitor.visit(list);
    }
    return damage;
  }

  /** As {@link #forEach}, for each whole copy of a blob. */
  static List<String> forEachBlob(BackupPlace place, Visitor<PackedBlob> visitor)
      throws IOException {
    return forEach(
        place,
        list -> {
          for (var blob : PackedBlob.in(list)) {
            visitor.visit(blob);
          }
        });
  }
}
