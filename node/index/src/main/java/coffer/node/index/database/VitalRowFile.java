package coffer.node.index.database;

import coffer.durable.DurableFile;
import coffer.node.index.row.RowChanges;
import coffer.node.runtime.BadInodes;
import coffer.node.runtime.DamagedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The file of {@link VitalRows}: a snapshot, followed by later changes. Each record has,
 * big-endian:
 *
 * <pre>
 * CRC32C of the rest (u32) | length of the changes (u32) | index in the log (i64) | changes
 * </pre>
 *
 * The changes are {@link RowChanges} whose values have their authentication codes. The records up
 * to any one give the rows as of its index, which is {@value #INCOMPLETE} within the snapshot.
 *
 * @param directory of the database
 */
public record VitalRowFile(Path directory) {
  /** The index of a file that is missing, or that ends within its snapshot. */
  public static final long INCOMPLETE = -1;

  private static final int HEAD_BYTES = 16;

  /** The length of the intact records at the start of the file, and the index of the last. */
  public record End(long bytes, long index) {}

  /** Receives the records in order. */
  @FunctionalInterface
  public interface Visitor {
    void changes(RowChanges stored) throws IOException;
  }

  Path path() {
    return directory.resolve("vital-rows");
  }

  Path temporary() {
    return directory.resolve("vital-rows.new");
  }

  /** Reads up to the first record that is damaged or incomplete. Blocks. */
  public End read(Visitor visitor) throws IOException {
    var end = new End(0, INCOMPLETE);
    if (Files.notExists(path()) || BadInodes.isBad(path())) {
      return end;
    }
    var file = new DamagedFile(path());
    while (true) {
      var head = ByteBuffer.wrap(file.read(end.bytes, HEAD_BYTES));
      int length = head.getInt(Integer.BYTES);
      if (length <= 0 || length > RowSnapshot.VALUE_BYTES_MAX) {
        return end;
      }
      var record = file.read(end.bytes, HEAD_BYTES + length);
      if (checksum(record) != head.getInt(0) || end.bytes + record.length > file.size()) {
        return end;
      }
      visitor.changes(RowChanges.decode(Arrays.copyOfRange(record, HEAD_BYTES, record.length)));
      end = new End(end.bytes + record.length, head.getLong(2 * Integer.BYTES));
    }
  }

  static void write(FileChannel to, long index, RowChanges stored) throws IOException {
    var changes = stored.encode();
    var record = ByteBuffer.allocate(HEAD_BYTES + changes.length);
    record.putInt(0).putInt(changes.length).putLong(index).put(changes);
    record.putInt(0, checksum(record.array())).flip();
    while (record.hasRemaining()) {
      to.write(record);
    }
  }

  private static int checksum(byte[] record) {
    var crc = new CRC32C();
    crc.update(record, Integer.BYTES, record.length - Integer.BYTES);
    return (int) crc.getValue();
  }

  /** Deletes the copy durably, before the rows change in a way that the log does not record. */
  void delete() throws IOException {
    for (var file : List.of(temporary(), path())) {
      if (Files.deleteIfExists(file)) {
        DurableFile.forceFolder(directory);
      }
    }
  }
}
