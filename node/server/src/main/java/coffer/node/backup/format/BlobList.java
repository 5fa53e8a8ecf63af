package coffer.node.backup.format;

import coffer.node.backup.format.Manifest.StoredFile;
import coffer.node.backup.place.BackupPlace;
import coffer.store.checksum.Hashes;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.util.HexFormat;

/**
 * The list of the blobs that rows of one table refer to: for each its id (16 bytes) and its stored
 * length (u64, big-endian).
 */
public final class BlobList {
  public static final int ENTRY_BYTES = 24;

  private BlobList() {}

  /** A receiver of blobs. */
  @FunctionalInterface
  public interface Visitor {
    void blob(String id, long storedBytes) throws IOException;
  }

  /** A writer that adds to a list, or begins one. */
  public static final class Writer implements AutoCloseable {
    private final DataOutputStream out;

    public Writer(Path file) throws IOException {
      out =
          new DataOutputStream(
              new BufferedOutputStream(
                  Files.newOutputStream(
                      file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)));
    }

    public void add(String id, long storedBytes) throws IOException {
      out.write(HexFormat.of().parseHex(id));
      out.writeLong(storedBytes);
    }

    @Override
    public void close() throws IOException {
      out.close();
    }
  }

  /** A list on disk, for writing it to a place. */
  public static BackupPlace.Content content(FileChannel list, long bytes) {
    return new BackupPlace.Content() {
      @Override
      public long length() {
        return bytes;
      }

      @Override
      public byte[] read(long offset, int length) throws IOException {
        var slice = new byte[length];
        new DataInputStream(Channels.newInputStream(list.position(offset))).readFully(slice);
        return slice;
      }
    };
  }

  /**
   * Reads a list of a place.
   *
   * @throws IOException when it is missing or damaged, which may show only after the last visit
   */
  public static void read(BackupPlace place, StoredFile list, Visitor visitor) throws IOException {
    var digest = Hashes.sha256();
    read(new DigestInputStream(place.read(list.stored()), digest), visitor);
    if (!HexFormat.of().formatHex(digest.digest()).equals(list.sha256())) {
      throw new IOException(list.stored() + " in " + place + " is damaged");
    }
  }

  /** Reads a list to its end, and closes it. */
  public static void read(InputStream list, Visitor visitor) throws IOException {
    var id = new byte[16];
    try (var in = new DataInputStream(new BufferedInputStream(list, 64 << 10))) {
      for (int first = in.read(); first >= 0; first = in.read()) {
        id[0] = (byte) first;
        in.readFully(id, 1, id.length - 1);
        visitor.blob(HexFormat.of().formatHex(id), in.readLong());
      }
    } catch (EOFException cut) {
      throw new IOException("a list of blobs is truncated", cut);
    }
  }
}
