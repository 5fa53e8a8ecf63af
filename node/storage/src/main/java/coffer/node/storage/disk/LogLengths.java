package coffer.node.storage.disk;

import coffer.node.runtime.DiskErrors;
import coffer.node.runtime.rocksdb.LogFile;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code db/LENGTHS}, which says how long RocksDB's manifest and write-ahead logs were at
 * the last sync. RocksDB takes a shortened or missing log for a crash, skips zeroed blocks, and
 * deletes the tables that a shortened manifest no longer names. So they are checked before it
 * opens.
 *
 * <p>The first line is the CRC-32C of the others, and each other line is {@code <name> <length>}.
 * The file is not flushed, since an old or lost one only checks less. Not thread-safe.
 */
final class LogLengths implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LogLengths.class);
  private static final String FILE = "LENGTHS";
  private static final String WAL_SUFFIX = ".log";

  private final Path folder;
  private final Map<String, Long> lengths;

  /** The logs of earlier runs. They no longer grow, and may end with a torn record. */
  private final Set<String> closedLogs;

  /** Stays open, so that nothing is written to a folder that has taken this one's place. */
  private final RandomAccessFile file;

  /**
   * The state of a database that is not open.
   *
   * @param manifestIsWhole if false, RocksDB must not open it: it can loop on a damaged manifest
   * @param lastDamagedLog the highest number of a log that is missing or has lost records, or -1.
   *     That does no harm if RocksDB has flushed its content since.
   * @param intactBytes by the name of each log
   */
  record Check(boolean manifestIsWhole, long lastDamagedLog, Map<String, Long> intactBytes) {}

  /**
   * @param check made just before RocksDB opened the folder
   */
  LogLengths(Path folder, Check check) throws IOException {
    this.folder = folder;
    lengths = new TreeMap<>(check.intactBytes());
    closedLogs = check.intactBytes().keySet();
    // A new file also leaves a bad sector of the old one behind.
    Files.deleteIfExists(folder.resolve(FILE));
    file = new RandomAccessFile(folder.resolve(FILE).toFile(), "rw");
  }

  /** Reads the manifest and the logs. Writes nothing. */
  static Check check(Path folder) throws IOException {
    var expected = read(folder);
    var intactBytes = new HashMap<String, Long>();
    for (var log : names(folder, "[0-9]*" + WAL_SUFFIX)) {
      intactBytes.put(log, checkFile(folder.resolve(log)).intactBytes());
    }
    long lastDamagedLog =
        expected.entrySet().stream()
            .filter(log -> log.getKey().endsWith(WAL_SUFFIX))
            .filter(log -> intactBytes.getOrDefault(log.getKey(), 0L) < log.getValue())
            .mapToLong(log -> numberOf(log.getKey()))
            .max()
            .orElse(-1);
    return new Check(manifestIsWhole(folder, expected), lastDamagedLog, intactBytes);
  }

  private static boolean manifestIsWhole(Path folder, Map<String, Long> expected)
      throws IOException {
    var current = textOf(folder.resolve("CURRENT"));
    if (!current.matches("MANIFEST-[0-9]+\n")) {
      // Only a new database has no manifest.
      return names(folder, "{*.sst,*.log,CURRENT}").isEmpty();
    }
    var manifest = checkFile(folder.resolve(current.strip()));
    return manifest.endsCleanly()
        && manifest.intactBytes() >= expected.getOrDefault(current.strip(), 1L);
  }

  private static LogFile checkFile(Path log) throws IOException {
    try {
      return LogFile.check(log);
    } catch (IOException failed) {
      requireDamage(failed);
      return new LogFile(0, false);
    }
  }

  private static Map<String, Long> read(Path folder) throws IOException {
    var text = textOf(folder.resolve(FILE));
    var lines = text.substring(text.indexOf('\n') + 1);
    return text.equals(withChecksum(lines))
        ? lines
            .lines()
            .map(line -> line.split(" ", 2))
            .collect(Collectors.toMap(words -> words[0], words -> Long.valueOf(words[1])))
        : Map.of();
  }

  private static String textOf(Path file) throws IOException {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException failed) {
      requireDamage(failed);
      return "";
    }
  }

  private static void requireDamage(IOException failed) throws IOException {
    if (!(failed instanceof NoSuchFileException) && !DiskErrors.isIoError(failed)) {
      throw failed;
    }
  }

  /** Lists the folder for new logs, and forgets those that RocksDB no longer needs. */
  void findLogs(long firstNeededLog) throws IOException {
    var present = names(folder, "{[0-9]*.log,MANIFEST-*}");
    present.forEach(name -> lengths.putIfAbsent(name, 0L));
    lengths
        .keySet()
        .removeIf(
            name ->
                name.endsWith(WAL_SUFFIX)
                    ? numberOf(name) < firstNeededLog
                    : !present.contains(name));
  }

  /** Notes the present lengths. Call it before the logs are synced, and {@link #save} after. */
  void measure() {
    lengths.replaceAll(
        (name, known) ->
            closedLogs.contains(name)
                ? known
                : Math.max(known, folder.resolve(name).toFile().length()));
  }

  void save() {
    var lines = new StringBuilder();
    lengths.forEach((name, length) -> lines.append(name).append(' ').append(length).append('\n'));
    var bytes = withChecksum(lines.toString()).getBytes(StandardCharsets.ISO_8859_1);
    try {
      file.seek(0);
      file.write(bytes);
      file.setLength(bytes.length);
    } catch (IOException failed) {
      LOG.debug("cannot save the lengths of the logs in {}: {}", folder, Reason.of(failed));
    }
  }

  private static String withChecksum(String lines) {
    var crc = new CRC32C();
    crc.update(lines.getBytes(StandardCharsets.ISO_8859_1));
    return crc.getValue() + "\n" + lines;
  }

  private static long numberOf(String log) {
    return Long.parseLong(log.replaceFirst("\\D.*", ""));
  }

  private static List<String> names(Path folder, String glob) throws IOException {
    var names = new ArrayList<String>();
    try (var files = Files.newDirectoryStream(folder, glob)) {
      files.forEach(file -> names.add(String.valueOf(file.getFileName())));
    } catch (NoSuchFileException absent) {
      return List.of();
    }
    return names;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
