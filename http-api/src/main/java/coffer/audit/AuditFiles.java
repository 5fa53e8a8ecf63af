package coffer.audit;

import coffer.audit.AuditChain.Link;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The files of an audit log: {@code audit.log}, to which records are appended, and the full ones
 * before it, {@code audit-NUMBER.log}, named after their first record.
 */
final class AuditFiles {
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
