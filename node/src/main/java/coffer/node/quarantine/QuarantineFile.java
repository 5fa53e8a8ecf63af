package coffer.node.quarantine;

import coffer.kms.durable.DurableFile;
import coffer.node.blob.BlobId;
import coffer.node.quarantine.QuarantineList.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * The file {@value #NAME} of a data folder, which exists while blobs are in quarantine. Big-endian,
 * times in ms:
 *
 * <pre>
 * version (u32: 1) | time (i64) | count (i64) | accepted (i64) | paused among (i64, -1: not paused)
 * for each entry: blob id (16) | since 1970 (i64) | time (i64)
 * CRC32C of all before (u32)
 * </pre>
 */
public final class QuarantineFile {
  static final String NAME = "quarantine";

  private static final int VERSION = 1;
  private static final int HEAD_BYTES = Integer.BYTES + 4 * Long.BYTES;
  private static final int ENTRY_BYTES = BlobId.BYTES + 2 * Long.BYTES;
  private static final int CHECK_BYTES = Integer.BYTES;
  private static final long NOT_PAUSED = -1;

  private QuarantineFile() {}

  /**
   * Reads the list of a data folder, which a running node may be using.
   *
   * @throws IOException also if the file is damaged
   */
  public static QuarantineList read(Path folder) throws IOException {
    var file = folder.resolve(NAME);
    try (var in = Files.newInputStream(file)) {
      var bytes = in.readNBytes(length(QuarantineList.ENTRIES_MAX) + 1);
      if (!isWhole(bytes)) {
        throw new IOException(file + " is damaged, or of a later release");
      }
      return decoded(ByteBuffer.wrap(bytes, Integer.BYTES, bytes.length - Integer.BYTES));
    } catch (NoSuchFileException none) {
      return QuarantineList.EMPTY;
    }
  }

  private static boolean isWhole(byte[] bytes) {
    var fields = ByteBuffer.wrap(bytes);
    return bytes.length >= length(0)
        && (bytes.length - length(0)) % ENTRY_BYTES == 0
        && fields.getInt(0) == VERSION
        && fields.getInt(bytes.length - CHECK_BYTES) == checksum(bytes);
  }

  private static QuarantineList decoded(ByteBuffer in) {
    var time = Duration.ofMillis(in.getLong());
    long count = in.getLong();
    long accepted = in.getLong();
    long among = in.getLong();
    var entries = new HashMap<String, Entry>();
    var id = new byte[BlobId.BYTES];
    while (in.remaining() > CHECK_BYTES) {
      in.get(id);
      entries.put(
          HexFormat.of().formatHex(id),
          new Entry(Instant.ofEpochMilli(in.getLong()), Duration.ofMillis(in.getLong())));
    }
    var paused = among == NOT_PAUSED ? OptionalLong.empty() : OptionalLong.of(among);
    return new QuarantineList(entries, time, count, accepted, paused);
  }

  /** Replaces the file atomically and durably. */
  static void write(Path folder, QuarantineList list) throws IOException {
    if (list.count() == 0) {
      delete(folder);
      return;
    }
    var out = ByteBuffer.allocate(length(list.entries().size()));
    out.putInt(VERSION).putLong(list.time().toMillis());
    out.putLong(list.count()).putLong(list.accepted());
    out.putLong(list.pausedAmong().orElse(NOT_PAUSED));
    list.entries()
        .forEach(
            (blob, entry) ->
                out.put(HexFormat.of().parseHex(blob))
                    .putLong(entry.since().toEpochMilli())
                    .putLong(entry.time().toMillis()));
    out.putInt(checksum(out.array()));
    DurableFile.replace(folder.resolve(NAME), out.array());
  }

  static void delete(Path folder) throws IOException {
    if (Files.deleteIfExists(folder.resolve(NAME))) {
      DurableFile.forceFolder(folder);
    }
  }

  private static int length(int entries) {
    return HEAD_BYTES + entries * ENTRY_BYTES + CHECK_BYTES;
  }

  private static int checksum(byte[] file) {
    var crc = new CRC32C();
    crc.update(file, 0, file.length - CHECK_BYTES);
    return (int) crc.getValue();
  }
}
