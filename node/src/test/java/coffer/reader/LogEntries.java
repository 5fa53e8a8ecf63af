package coffer.reader;

import static coffer.reader.Primitives.utf8;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Arrays.copyOfRange;

import java.io.ByteArrayOutputStream;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** Decrypts the entries of the index's logs, wherever in a file they are. */
final class LogEntries {
  private static final int LOGGED_HEAD_BYTES = 9;
  private static final int ENTRY_HEAD_BYTES = 9;

  /** The version of a logged entry, and the upper half of its term. */
  private static final String BEGINNING = "\1\0\0\0\0";

  private final List<byte[]> keys;

  LogEntries(Function<String, byte[]> derived, Collection<String> groups) {
    keys = groups.stream().map(group -> derived.apply("coffer/index-entries/v2/" + group)).toList();
  }

  /** The changes of all entries that the root key opens, one after the other. */
  byte[] changesIn(byte[] file) {
    var changes = new ByteArrayOutputStream();
    var text = new String(file, ISO_8859_1);
    for (int at = text.indexOf(BEGINNING); at >= 0; at = text.indexOf(BEGINNING, at + 1)) {
      int from = at + LOGGED_HEAD_BYTES;
      int end = at + lengthBefore(file, at);
      if (from + ENTRY_HEAD_BYTES + 32 < end && end <= file.length && file[from] == 2) {
        var entry = copyOfRange(file, from, end);
        for (var key : keys) {
          Primitives.salted(
                  key, utf8("coffer/index-entry/v2"), entry, ENTRY_HEAD_BYTES, new byte[0])
              .ifPresent(changes::writeBytes);
        }
      }
    }
    return changes.toByteArray();
  }

  /** Protocol Buffers put the tag 0a and the length, as a varint, before the entry. 0 if absent. */
  private static int lengthBefore(byte[] file, int entryAt) {
    int length = 0;
    for (int at = entryAt - 1; at >= Math.max(1, entryAt - 4); at--) {
      length = length << 7 | (file[at] & 0x7f);
      if (file[at - 1] >= 0) {
        return file[at - 1] == 0x0a ? length : 0;
      }
    }
    return 0;
  }
}
