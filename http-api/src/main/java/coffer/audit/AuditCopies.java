package coffer.audit;

import coffer.audit.HeldLog.LogFile;
import coffer.durable.DurableFile;
import coffer.logfile.RotatingFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The copies of audit logs in a data folder or mirror: a folder for each log, with its files under
 * the names of full ones. An empty folder says that there is such a log, so that its loss shows.
 * Blocks; for one thread.
 *
 * <p>An original can lose records that were copied, by a power failure or a snapshot. These move to
 * a log of their own, whose id ends with {@code -cut} and a number.
 */
public final class AuditCopies {
  /** Its name does not begin with "audit": such files stay when a mirror is removed. */
  static final String FOLDER = "copied-audit-logs";

  private static final String ID = "[A-Za-z0-9][A-Za-z0-9-]{0,199}";
  private static final String CUT = "-cut";

  /** The file with {@link HeldLog#ended}. */
  private static final String ENDED = "ended";

  /** The file with the lowest number of a file for which there is room. */
  private static final String KEPT_FROM = "kept-from";

  private static final long RESERVE_BYTES_MAX = 1L << 30;

  private final Path home;

  /**
   * @param home a data folder or mirror
   */
  public AuditCopies(Path home) {
    this.home = home;
  }

  static boolean isId(String text) {
    return text.matches(ID);
  }

  /** Whether a log consists of what another one has lost, so that its gaps mean nothing. */
  static boolean isCut(String log) {
    return log.matches(".*" + CUT + "[0-9]+");
  }

  /** The name that a log's current file would have. */
  Path log(String id) {
    if (!isId(id)) {
      throw new IllegalArgumentException("not the id of an audit log");
    }
    return home.resolve(FOLDER).resolve(id).resolve(AuditFiles.CURRENT);
  }

  /** Notes that there is such a log. */
  public void add(String id) throws IOException {
    // Not with their parents, since a mirror that was removed must stay so.
    for (var folder : List.of(home.resolve(FOLDER), log(id).resolveSibling(""))) {
      if (!Files.isDirectory(folder)) {
        try {
          Files.createDirectory(folder);
        } catch (FileAlreadyExistsException byARestore) {
          continue;
        }
        DurableFile.forceFolder(folder.resolveSibling(""));
      }
    }
  }

  /** Takes a whole file from a backup, unless it has as much of it. It must be on the same disk. */
  public void adopt(String id, long number, Path content) throws IOException {
    add(id);
    var file = AuditFiles.full(log(id), number);
    if (file.toFile().length() < Files.size(content)) {
      DurableFile.force(content);
      Files.move(content, file, StandardCopyOption.ATOMIC_MOVE);
      DurableFile.forceFolder(file.resolveSibling(""));
    }
  }

  /** Shows all logs of a folder that cannot be written as copies here, by symbolic links. */
  public void linkTo(Path readOnly) throws IOException {
    var logs = new HashMap<String, Path>();
    var theirs = new AuditCopies(readOnly);
    theirs.ids().forEach(id -> logs.put(id, theirs.log(id)));
    logs.put(AuditShelf.idIn(readOnly).orElse("read-only"), readOnly.resolve(AuditFiles.CURRENT));
    for (var log : logs.entrySet()) {
      add(log.getKey());
      for (var file : AuditFiles.all(log.getValue())) {
        Files.createSymbolicLink(
            AuditFiles.full(log(log.getKey()), file.number()), file.path().toAbsolutePath());
      }
    }
  }

  private List<String> ids() throws IOException {
    try (var folders = Files.list(home.resolve(FOLDER))) {
      return folders.map(one -> one.getFileName().toString()).filter(AuditCopies::isId).toList();
    } catch (NoSuchFileException none) {
      return List.of();
    }
  }

  List<HeldLog> logs() throws IOException {
    var logs = new ArrayList<HeldLog>();
    for (var id : ids()) {
      var files = AuditFiles.all(log(id));
      long newest = files.isEmpty() ? 0 : AuditFiles.lastSecond(files.getLast().path());
      logs.add(new HeldLog(id, false, AuditFiles.sizes(files), 0, newest, noted(id, ENDED)));
    }
    return logs;
  }

  private long noted(String id, String name) throws IOException {
    try {
      var text = Files.readString(log(id).resolveSibling(name), StandardCharsets.ISO_8859_1);
      return Long.parseLong(text.strip());
    } catch (NoSuchFileException | NumberFormatException none) {
      return 0;
    }
  }

  private void note(String id, String name, long value) throws IOException {
    if (noted(id, name) != value) {
      DurableFile.replace(
          log(id).resolveSibling(name), (value + "\n").getBytes(StandardCharsets.US_ASCII));
    }
  }

  /** See {@link HeldLog#ended}. */
  void noteEnd(String id, long second) throws IOException {
    note(id, ENDED, second);
  }

  /**
   * Drops what the original does not have, and returns the length here of each file that is to be
   * copied, by its number. That is 0 for one that was cut, since the rest may differ too.
   */
  Map<Long, Long> prepare(HeldLog source) throws IOException {
    var id = source.id();
    add(id);
    var lengths = new HashMap<Long, Long>();
    long keptFrom = noted(id, KEPT_FROM);
    source.files().stream()
        .filter(file -> file.number() >= keptFrom)
        .forEach(file -> lengths.put(file.number(), file.bytes()));
    var here = new HashMap<Long, Long>();
    lengths.keySet().forEach(number -> here.put(number, 0L));
    for (var file : AuditFiles.all(log(id))) {
      var theirs = lengths.get(file.number());
      if (source.original() && theirs == null && isRetired(file.number(), source)) {
        Files.delete(file.path());
      } else if (source.original() && (theirs == null || theirs < file.bytes())) {
        cut(id, file.path(), theirs == null ? 0 : theirs);
      } else if (theirs != null) {
        here.put(file.number(), file.bytes());
      }
    }
    return here;
  }

  private static boolean isRetired(long number, HeldLog source) {
    return source.retired() > 0 && number <= source.retired();
  }

  /**
   * Writes a part of a file, of which some may be here already.
   *
   * @param overrule whether bytes that differ here give way
   * @return false if bytes differ, and nothing was written
   */
  boolean write(String id, long number, long offset, byte[] bytes, boolean overrule)
      throws IOException {
    var disk = Files.getFileStore(home);
    if (disk.getUsableSpace() < Math.min(disk.getTotalSpace() / 20, RESERVE_BYTES_MAX)) {
      throw new IOException(home + " has no room for the copy of an audit log");
    }
    var file = AuditFiles.full(log(id), number);
    int same = Math.clamp(file.toFile().length() - offset, 0, bytes.length);
    if (same > 0) {
      int differs = Arrays.mismatch(AuditFiles.read(file, offset, same), 0, same, bytes, 0, same);
      if (differs >= 0) {
        if (!overrule) {
          return false;
        }
        cut(id, file, offset + differs);
        same = differs;
      }
    }
    try (var out = RotatingFile.open(file)) {
      for (var left = ByteBuffer.wrap(bytes).position(same); left.hasRemaining(); ) {
        out.write(left, offset + left.position());
      }
      out.force(false);
    }
    if (offset == 0) {
      DurableFile.forceFolder(file.resolveSibling(""));
    }
    return true;
  }

  /** Ends a file at an offset, and keeps the records that reach beyond it in another log. */
  private void cut(String id, Path file, long offset) throws IOException {
    long begin;
    try (var lines = new BackwardLines(file)) {
      lines.before(offset);
      begin = lines.offset();
    }
    var rest = file.resolveSibling("rest");
    Files.deleteIfExists(rest);
    try (var in = Files.newInputStream(file);
        var out = Channels.newOutputStream(RotatingFile.open(rest))) {
      in.skipNBytes(begin);
      in.transferTo(out);
    }
    if (AuditFiles.lastSecond(rest) > 0) {
      long first = AuditFiles.first(rest);
      int free = 1;
      while (Files.exists(AuditFiles.full(log(id + CUT + free), first))) {
        free++;
      }
      adopt(id + CUT + free, first, rest);
    }
    Files.deleteIfExists(rest);
    if (offset == 0) {
      Files.delete(file);
    } else {
      try (var out = RotatingFile.open(file)) {
        out.truncate(offset);
      }
    }
  }

  /** Deletes the files with the oldest records while all have more bytes; not one that may grow. */
  void prune(long bytesMax) throws IOException {
    record Old(String id, AuditFiles.Numbered file, long second) {}
    var logs = logs();
    long bytes = logs.stream().flatMap(log -> log.files().stream()).mapToLong(LogFile::bytes).sum();
    if (bytes <= bytesMax) {
      return;
    }
    var old = new ArrayList<Old>();
    for (var log : logs) {
      var files = AuditFiles.all(log(log.id()));
      long second = 0;
      for (var file : files) {
        if (log.ended() > 0 || !file.equals(files.getLast())) {
          second = Math.max(second, AuditFiles.lastSecond(file.path()));
          old.add(new Old(log.id(), file, second));
        }
      }
    }
    old.sort(Comparator.comparingLong(Old::second));
    for (var next = old.iterator(); bytes > bytesMax && next.hasNext(); ) {
      var oldest = next.next();
      note(oldest.id, KEPT_FROM, oldest.file.number() + 1);
      Files.delete(oldest.file.path());
      bytes -= oldest.file.bytes();
    }
  }
}
