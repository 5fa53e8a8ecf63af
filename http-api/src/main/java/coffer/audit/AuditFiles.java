package coffer.audit;

import coffer.audit.AuditChain.Link;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The files of an audit log: {@code audit.log}, to which records are appended, and the full ones
 * before it, {@code audit-NUMBER.log}, named after their first record.
 */
final class AuditFiles {
  static final String CURRENT = "audit.log";

  private static final int ATTEMPTS = 5;
  private static final String FULL = "audit-[0-9]{12}\\.log";

  /** Longer than any record. */
  static final int TAIL_BYTES = 4 << 20;

  private AuditFiles() {}

  /** The full files, oldest first. */
  static List<Path> full(Path log) throws IOException {
    try (var files = Files.list(log.toAbsolutePath().getParent())) {
      return files.filter(file -> file.getFileName().toString().matches(FULL)).sorted().toList();
    }
  }

  /**
   * @param first number of the file's first record; 0 if that has none
   */
  static Path full(Path log, long first) {
    return log.resolveSibling("audit-%012d.log".formatted(first));
  }

  /** A file of a log by the number of its first record, with its length at one moment. */
  record Numbered(long number, Path path, long bytes) {}

  /** The files with records, oldest first. The log may begin a new file meanwhile. */
  static List<Numbered> all(Path log) throws IOException {
    for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
      var files = new ArrayList<Numbered>();
      long current = firstOfCurrent(log);
      for (var file : full(log)) {
        files.add(new Numbered(number(file), file, file.toFile().length()));
      }
      files.add(new Numbered(current, log, log.toFile().length()));
      if (firstOfCurrent(log) == current) {
        return files.stream().filter(file -> file.bytes > 0).toList();
      }
    }
    throw new IOException("the files of " + log + " keep changing");
  }

  private static long firstOfCurrent(Path log) throws IOException {
    try {
      return first(log);
    } catch (NoSuchFileException renamed) {
      return 0;
    }
  }

  static List<HeldLog.LogFile> sizes(List<Numbered> files) {
    return files.stream().map(file -> new HeldLog.LogFile(file.number, file.bytes)).toList();
  }

  /** Reads a part of the file with this number, which may get its final name meanwhile. */
  static byte[] read(Path log, long number, long offset, int length) throws IOException {
    var full = full(log, number);
    if (!Files.exists(full)) {
      try {
        var bytes = read(log, offset, length);
        if (first(log) == number) {
          return bytes;
        }
      } catch (IOException failed) {
        if (!Files.exists(full)) {
          throw failed;
        }
      }
    }
    return read(full, offset, length);
  }

  static byte[] read(Path file, long offset, int length) throws IOException {
    try (var in = new RandomAccessFile(file.toFile(), "r")) {
      var bytes = new byte[length];
      in.seek(offset);
      in.readFully(bytes);
      return bytes;
    }
  }

  /** A file's last whole line; none if it has none. */
  static byte[] lastLine(Path file) throws IOException {
    try (var lines = new BackwardLines(file)) {
      lines.before(Long.MAX_VALUE);
      return lines.next().orElse(new byte[0]);
    }
  }

  /** The time of a file's last record, in seconds since 1970; 0 if that has none. */
  static long lastSecond(Path file) throws IOException {
    return Math.max(0, BackwardLines.second(lastLine(file), 0));
  }

  /** The number of a full file's first record. */
  static long number(Path full) {
    var name = full.getFileName().toString();
    return Long.parseLong(name, "audit-".length(), name.length() - ".log".length(), 10);
  }

  /** The link of a file's last whole record, if that is chained. */
  static Optional<Link> last(Path file) throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try (var read = new RandomAccessFile(file.toFile(), "r")) {
      var tail = new byte[(int) Math.min(read.length(), TAIL_BYTES)];
      read.seek(read.length() - tail.length);
      read.readFully(tail);
      int end = lastLineEnd(tail, tail.length);
      int start = end < 0 ? -1 : lastLineEnd(tail, end);
      return end < 0 ? Optional.empty() : AuditChain.link(Arrays.copyOfRange(tail, start + 1, end));
    }
  }

  private static int lastLineEnd(byte[] bytes, int before) {
    int at = before - 1;
    while (at >= 0 && bytes[at] != '\n') {
      at--;
    }
    return at;
  }

  /** The number of a file's first record; 0 if that has none. */
  static long first(Path file) throws IOException {
    try (var lines = new AuditLines(file)) {
      return lines.next().flatMap(AuditChain::link).map(Link::sequence).orElse(0L);
    }
  }
}
