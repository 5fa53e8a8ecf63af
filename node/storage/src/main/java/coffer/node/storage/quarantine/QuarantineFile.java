package coffer.node.storage.quarantine;

import coffer.durable.DurableFile;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.placement.Partitions;
import coffer.node.storage.BlobId;
import coffer.node.storage.quarantine.QuarantineList.Entry;
import coffer.node.storage.quarantine.QuarantineList.Group;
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
 * version (u32: 2) | time (i64) | count (i64) | accepted (i64) | paused among (i64, -1: not paused)
 * number of groups (u32)
 * for each group: partition (u32) | blobs (i64) | XOR of ids (16) | newest id's time (i64) | entry
 * for each blob: id (16) | entry
 * CRC32C of all before (u32)
 *
 * entry: since 1970 (i64) | time (i64)
 * </pre>
 */
public final class QuarantineFile {
  static final String NAME = "quarantine";

  private static final int VERSION = 2;
  private static final int HEAD_BYTES = 2 * Integer.BYTES + 4 * Long.BYTES;
  private static final int GROUP_BYTES = Integer.BYTES + 6 * Long.BYTES;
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
      var bytes = in.readNBytes(length(Partitions.COUNT, QuarantineList.ENTRIES_MAX) + 1);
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
    if (bytes.length < length(0, 0)) {
      return false;
    }
    long groups = Integer.toUnsignedLong(fields.getInt(HEAD_BYTES - Integer.BYTES));
    long entryBytes = bytes.length - length(0, 0) - groups * GROUP_BYTES;
    return entryBytes >= 0
        && entryBytes % ENTRY_BYTES == 0
        && fields.getInt(0) == VERSION
        && fields.getInt(bytes.length - CHECK_BYTES) == checksum(bytes);
  }

  private static QuarantineList decoded(ByteBuffer in) {
    var time = Duration.ofMillis(in.getLong());
    long count = in.getLong();
    long accepted = in.getLong();
    long among = in.getLong();
    var groups = new HashMap<Integer, Group>();
    for (int left = in.getInt(); left > 0; left--) {
      int partition = in.getInt();
      var digest = new Digest(in.getLong(), in.getLong(), in.getLong());
      groups.put(partition, new Group(new Cohort(digest, in.getLong()), entry(in)));
    }
    var entries = new HashMap<String, Entry>();
    var id = new byte[BlobId.BYTES];
    while (in.remaining() > CHECK_BYTES) {
      in.get(id);
      entries.put(HexFormat.of().formatHex(id), entry(in));
    }
    var paused = among == NOT_PAUSED ? OptionalLong.empty() : OptionalLong.of(among);
    return new QuarantineList(entries, groups, time, count, accepted, paused);
  }

  private static Entry entry(ByteBuffer in) {
    return new Entry(Instant.ofEpochMilli(in.getLong()), Duration.ofMillis(in.getLong()));
  }

  private static void put(ByteBuffer out, Entry entry) {
    out.putLong(entry.since().toEpochMilli()).putLong(entry.time().toMillis());
  }

  /** Makes a stopped node keep all unreferenced blobs, until an operator resumes its sweep. */
  public static void hold(Path folder) throws IOException {
    write(folder, QuarantineList.HELD);
  }

  /** Replaces the file atomically and durably. */
  static void write(Path folder, QuarantineList list) throws IOException {
    if (list.count() == 0 && list.pausedAmong().isEmpty()) {
      delete(folder);
      return;
    }
    var out = ByteBuffer.allocate(length(list.groups().size(), list.entries().size()));
    out.putInt(VERSION).putLong(list.time().toMillis());
    out.putLong(list.count()).putLong(list.accepted());
    out.putLong(list.pausedAmong().orElse(NOT_PAUSED));
    out.putInt(list.groups().size());
    list.groups()
        .forEach(
            (partition, group) -> {
              var digest = group.cohort().digest();
              out.putInt(partition).putLong(digest.count());
              out.putLong(digest.high()).putLong(digest.low());
              put(out.putLong(group.cohort().newestMillis()), group.entry());
            });
    list.entries().forEach((blob, entry) -> put(out.put(HexFormat.of().parseHex(blob)), entry));
    out.putInt(checksum(out.array()));
    DurableFile.replace(folder.resolve(NAME), out.array());
  }

  static void delete(Path folder) throws IOException {
    if (Files.deleteIfExists(folder.resolve(NAME))) {
      DurableFile.forceFolder(folder);
    }
  }

  private static int length(int groups, int entries) {
    return HEAD_BYTES + groups * GROUP_BYTES + entries * ENTRY_BYTES + CHECK_BYTES;
  }

  private static int checksum(byte[] file) {
    var crc = new CRC32C();
    crc.update(file, 0, file.length - CHECK_BYTES);
    return (int) crc.getValue();
  }
}
