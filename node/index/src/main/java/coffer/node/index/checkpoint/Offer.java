package coffer.node.index.checkpoint;

import coffer.node.runtime.rocksdb.RowFiles;
import coffer.store.checksum.Hashes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * The list of a checkpoint's files, as it is sent and stored: the index (8 bytes), the key's name,
 * the number of files (4 bytes), of each its name, size (8 bytes) and fingerprint, and a CRC32C of
 * all that. Texts have a length of 2 bytes; numbers are big endian.
 *
 * @param index of an entry that the checkpoint includes; it may include later ones
 * @param key the {@linkplain RowKeyring#names name} of the key that authenticates its rows
 */
record Offer(long index, String key, List<Offer.File> files) {
  static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{32}");

  private static final Pattern NAME = Pattern.compile("[0-9A-Z][0-9A-Za-z.-]{0,63}");
  private static final int FILES_MAX = 1 << 20;

  /**
   * A file of the checkpoint.
   *
   * @param fingerprint tells it from other files, also from those with its name on other nodes
   */
  record File(String name, long bytes, String fingerprint) {
    /** The last bytes of a table name the session of the database that wrote it. */
    private static final int SAMPLE_BYTES = 4 << 10;

    /** Reads only both ends of the file, so that an offer takes no time. */
    static File of(Path path) throws IOException {
      var name = path.getFileName().toString();
      try (var file = new RandomAccessFile(path.toFile(), "r")) {
        long bytes = file.length();
        var digest = Hashes.sha256();
        digest.update((name + " " + bytes + " ").getBytes(StandardCharsets.UTF_8));
        var sample = new byte[(int) Math.min(SAMPLE_BYTES, bytes)];
        for (long from : new long[] {0, bytes - sample.length}) {
          file.seek(from);
          file.readFully(sample);
          digest.update(sample);
        }
        return new File(name, bytes, HexFormat.of().formatHex(digest.digest(), 0, 16));
      }
    }

    /** Whether RocksDB never writes to it again. */
    boolean immutable() {
      return RowFiles.holdsRows(Path.of(name));
    }
  }

  Offer {
    files = List.copyOf(files);
  }

  long bytes() {
    return files.stream().mapToLong(File::bytes).sum();
  }

  byte[] encode() throws IOException {
    var bytes = new ByteArrayOutputStream();
    var sum = new CRC32C();
    var out = new DataOutputStream(new CheckedOutputStream(bytes, sum));
    out.writeLong(index);
    out.writeUTF(key);
    out.writeInt(files.size());
    for (var file : files) {
      out.writeUTF(file.name);
      out.writeLong(file.bytes);
      out.writeUTF(file.fingerprint);
    }
    out.writeInt((int) sum.getValue());
    return bytes.toByteArray();
  }

  /**
   * @throws IOException when the list is damaged, or names a file outside of its folder
   */
  static Offer decode(byte[] bytes) throws IOException {
    var sum = new CRC32C();
    var in = new DataInputStream(new CheckedInputStream(new ByteArrayInputStream(bytes), sum));
    long index = in.readLong();
    var key = in.readUTF();
    var files = new ArrayList<File>();
    for (int left = Math.min(in.readInt(), FILES_MAX); left > 0; left--) {
      var file = new File(in.readUTF(), in.readLong(), in.readUTF());
      if (!NAME.matcher(file.name).matches()
          || file.bytes < 0
          || !FINGERPRINT.matcher(file.fingerprint).matches()) {
        throw new IOException("an invalid file in the list of a checkpoint");
      }
      files.add(file);
    }
    int expected = (int) sum.getValue();
    if (in.readInt() != expected) {
      throw new IOException("checksum mismatch in the list of a checkpoint");
    }
    return new Offer(index, key, files);
  }
}
