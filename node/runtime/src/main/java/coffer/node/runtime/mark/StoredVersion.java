package coffer.node.runtime.mark;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * The format versions stored in a data folder, with the highest that this release supports for
 * each. A folder of a later release is refused before anything is written to it.
 *
 * <p>Rows, log entries and other records have versions of their own; a release that changes such a
 * format so that earlier ones cannot read it must first raise the version of {@link #IDENTITY},
 * which covers the whole folder.
 */
public enum StoredVersion {
  IDENTITY("identity", Form.PROPERTY, 5),
  PLACE("cluster", Form.PROPERTY, 1),
  PEERS("peers", Form.PROPERTY, 1),
  CLOCK("clock", Form.SLOTS, TwoSlotFile.VERSION),
  ROOT_KEY("root-key", Form.KEY, 1),
  SEALED_ROOT_KEY("root-key.sealed", Form.FIRST_BYTE, 1),
  WRAPPED_ROOT_KEY("root-key.wrapped", Form.FIRST_BYTE, 1),
  ROOT_KEY_CHECK("root-key.check", Form.FIRST_BYTE, 3),
  WRAPPED_CREDENTIALS("root-credentials.wrapped", Form.PROPERTY, 1),
  EXPOSED("exposed", Form.PROPERTY, 1),
  CERTIFIED_KEYS("tls/ca.key", Form.FIRST_BYTE, 1),
  LOG("raft/*/current/log_*", Form.LOG_HEADER, 1),
  LOG_MARK("raft/*.mark", Form.SLOTS, TwoSlotFile.VERSION),
  CHUNKS("chunks/format", Form.TEXT, 4),
  CHUNKS_MARK("chunks/watermark", Form.SLOTS, TwoSlotFile.VERSION),
  JOURNAL_MARK("chunks/journal/watermark", Form.SLOTS, TwoSlotFile.VERSION),
  KEYS_PART("part", Form.SLOTS, TwoSlotFile.VERSION),
  LOG_PART("raft/part", Form.SLOTS, TwoSlotFile.VERSION),
  INDEX_PART("index/part", Form.SLOTS, TwoSlotFile.VERSION),
  CHUNKS_PART("chunks/part", Form.SLOTS, TwoSlotFile.VERSION),
  DRIVES("drives", Form.PROPERTY, 1),
  FENCED("fenced", Form.PROPERTY, 1);

  /** The encoding of a version. */
  private enum Form {
    /** A line {@code version=1}. */
    PROPERTY,
    /** The text content of the file. */
    TEXT,
    FIRST_BYTE,
    /**
     * The first byte of a key file in Coffer's format; an operator's own file may contain the bare
     * key.
     */
    KEY,
    /** The header {@code RaftLog1} of Ratis. */
    LOG_HEADER,
    /** The first byte of each slot of a {@link TwoSlotFile}. */
    SLOTS
  }

  private static final String PROPERTY = "version=";
  private static final String LOG_HEADER = "RaftLog";
  private static final int KEY_BYTES = 33;

  /** Properties are sorted by name, so that many may precede the version. */
  private static final int PROPERTIES_BYTES_MAX = 4 << 20;

  private static final int HEAD_BYTES = 2 * TwoSlotFile.SLOT_BYTES;

  private final String files;
  private final Form form;
  private final int known;

  StoredVersion(String files, Form form, int known) {
    this.files = files;
    this.form = form;
    this.known = known;
  }

  /** The files in a data folder that have this version, as a pattern. */
  public String files() {
    return files;
  }

  /** The highest version that this release reads, and writes as soon as it needs it. */
  public int known() {
    return known;
  }

  /**
   * Checks every version in a data folder, without writing.
   *
   * @throws LaterVersionException when one is later than this release supports
   */
  public static void requireKnown(Path dataFolder) throws IOException {
    for (var mark : values()) {
      for (var file : matching(dataFolder, List.of(mark.files.split("/")))) {
        mark.requireKnownIn(file);
      }
    }
  }

  /**
   * Checks one file, which may be absent. Damage is left for the file's reader to report.
   *
   * @throws LaterVersionException when its version is later than this release supports
   */
  public void requireKnownIn(Path file) throws IOException {
    var found = OptionalInt.empty();
    try {
      var size = Files.size(file);
      var read = Math.min(size, form == Form.PROPERTY ? PROPERTIES_BYTES_MAX : HEAD_BYTES);
      found = version(head(file, (int) read), size);
    } catch (AccessDeniedException denied) {
      throw denied;
    } catch (IOException absentOrUnreadable) {
      return;
    }
    if (found.isPresent() && found.getAsInt() > known) {
      throw new LaterVersionException(file, found.getAsInt(), known);
    }
  }

  private OptionalInt version(ByteBuffer head, long size) {
    return switch (form) {
      case PROPERTY -> property(text(head));
      case TEXT -> number(text(head).strip());
      case FIRST_BYTE -> byteAt(head, 0);
      case KEY -> size == KEY_BYTES ? byteAt(head, 0) : OptionalInt.empty();
      case LOG_HEADER -> {
        var text = text(head);
        var end = LOG_HEADER.length() + 1;
        // A single flipped bit is damage, which the reader of the log reports.
        yield text.startsWith(LOG_HEADER)
                && text.length() >= end
                && Integer.bitCount(text.charAt(end - 1) ^ ('0' + known)) != 1
            ? number(text.substring(LOG_HEADER.length(), end))
            : OptionalInt.empty();
      }
      case SLOTS -> ofSlots(byteAt(head, 0), byteAt(head, TwoSlotFile.SLOT_BYTES));
    };
  }

  /** A single flipped bit in one slot is damage, for which the other slot compensates. */
  private OptionalInt ofSlots(OptionalInt first, OptionalInt second) {
    int one = first.orElse(0);
    int other = second.orElse(0);
    int higher = Math.max(one, other);
    boolean damaged = Math.min(one, other) == known && Integer.bitCount(higher ^ known) == 1;
    return damaged ? OptionalInt.empty() : OptionalInt.of(higher);
  }

  private static OptionalInt property(String text) {
    return text.lines()
        .filter(line -> line.startsWith(PROPERTY))
        .findFirst()
        .map(line -> number(line.substring(PROPERTY.length()).strip()))
        .orElse(OptionalInt.empty());
  }

  private static OptionalInt number(String text) {
    try {
      return OptionalInt.of(Integer.parseInt(text));
    } catch (NumberFormatException damaged) {
      return OptionalInt.empty();
    }
  }

  private static OptionalInt byteAt(ByteBuffer head, int index) {
    return index < head.limit()
        ? OptionalInt.of(Byte.toUnsignedInt(head.get(index)))
        : OptionalInt.empty();
  }

  private static String text(ByteBuffer head) {
    return StandardCharsets.ISO_8859_1.decode(head.duplicate()).toString();
  }

  private static ByteBuffer head(Path file, int bytes) throws IOException {
    var head = ByteBuffer.allocate(bytes);
    try (var channel = FileChannel.open(file)) {
      while (head.hasRemaining() && channel.read(head) >= 0) {
        // Until the buffer is full or the file ends.
      }
    }
    return head.flip();
  }

  /** The files below the folder that match, with one pattern per level. */
  private static List<Path> matching(Path folder, List<String> patterns) throws IOException {
    if (patterns.isEmpty()) {
      return List.of(folder);
    }
    var name = patterns.getFirst();
    var below = patterns.subList(1, patterns.size());
    if (!name.contains("*")) {
      return matching(folder.resolve(name), below);
    }
    var found = new ArrayList<Path>();
    if (Files.isDirectory(folder)) {
      try (var entries = Files.newDirectoryStream(folder, name)) {
        for (var entry : entries) {
          found.addAll(matching(entry, below));
        }
      }
    }
    return found;
  }
}
