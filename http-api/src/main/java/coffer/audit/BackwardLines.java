package coffer.audit;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** A reader of an audit file's lines from the last to the first. The file may grow meanwhile. */
final class BackwardLines implements AutoCloseable {
  private static final int BLOCK_BYTES = 64 << 10;

  /** Longer than any record. */
  private static final int LINE_BYTES_MAX = 4 << 20;

  private static final byte[] TIME = "\"eventTime\":\"".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] LINE_END = {'\n'};

  private final RandomAccessFile file;

  /** The file's bytes from {@link #start}. */
  private byte[] block = {};

  private long start;

  /** Where in the block the lines end that were not returned yet. */
  private int end;

  BackwardLines(Path path) throws IOException {
    file = new RandomAccessFile(path.toFile(), "r");
    start = file.length();
  }

  /** Goes on before an offset; a line that is cut by it is left out. */
  void before(long offset) throws IOException {
    start = Math.min(offset, file.length());
    block = new byte[0];
    end = 0;
    while (start > 0) {
      extend();
      int last = lastLineEnd(end);
      if (last >= 0) {
        end = last + 1;
        return;
      }
      end = 0;
    }
  }

  /** The offset at which the lines end that were not returned yet. */
  long offset() {
    return start + end;
  }

  /** The line before, without its end; empty at the beginning of the file. */
  Optional<byte[]> next() throws IOException {
    if (offset() == 0) {
      return Optional.empty();
    }
    if (end == 0) {
      extend();
    }
    int before = lastLineEnd(end - 1);
    while (before < 0 && start > 0) {
      if (end > LINE_BYTES_MAX) {
        // No record of this log: only its beginning is returned, which is no JSON.
        block = LINE_END;
        end = 1;
      }
      extend();
      before = lastLineEnd(end - 1);
    }
    var line = Arrays.copyOfRange(block, before + 1, end - 1);
    end = before + 1;
    return Optional.of(line);
  }

  /** Puts the bytes before the block in front of those that were not returned yet. */
  private void extend() throws IOException {
    int more = (int) Math.min(start, BLOCK_BYTES);
    var larger = new byte[more + end];
    file.seek(start - more);
    file.readFully(larger, 0, more);
    System.arraycopy(block, 0, larger, more, end);
    block = larger;
    start -= more;
    end += more;
  }

  private int lastLineEnd(int before) {
    int at = before - 1;
    while (at >= 0 && block[at] != '\n') {
      at--;
    }
    return at;
  }

  /**
   * Finds an offset after which all records are later than a time, by halving the file.
   *
   * @param second since 1970
   */
  long endOf(long second) throws IOException {
    long low = 0;
    long high = file.length();
    var read = new byte[BLOCK_BYTES];
    while (high - low > 2 * BLOCK_BYTES) {
      long middle = (low + high) >>> 1;
      file.seek(middle);
      file.readFully(read);
      int lineEnd = 0;
      while (lineEnd < read.length && read[lineEnd] != '\n') {
        lineEnd++;
      }
      long time = second(read, lineEnd);
      if (time < 0) {
        return high;
      }
      if (time > second) {
        high = middle + lineEnd + 1;
      } else {
        low = middle;
      }
    }
    return high;
  }

  /**
   * The time of the first record from an index on, in seconds since 1970; negative if none is
   * found. In texts of clients quotes are escaped, so that they cannot contain the member.
   */
  static long second(byte[] bytes, int from) {
    for (int at = from; at + TIME.length <= bytes.length; at++) {
      if (bytes[at] == '"' && Arrays.equals(bytes, at, at + TIME.length, TIME, 0, TIME.length)) {
        return AuditEvent.second(bytes, at + TIME.length);
      }
    }
    return -1;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
