package coffer.http.server;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The changes to request heads that get them through Pekko HTTP's parser with their meaning intact.
 * {@link RequestFraming} marks the places in a read, and they are changed when it is passed on. Not
 * thread-safe.
 *
 * <ul>
 *   <li>The parser normalizes some headers even if all others stay raw, which breaks signatures and
 *       changes stored metadata. A suffix on their names hides them from it.
 *   <li>It refuses a target with bytes outside ASCII, so these are percent-encoded.
 *   <li>It takes up to three bytes after a Latin-1 letter for the rest of a UTF-8 sequence, even if
 *       they end the line, and then misses the next header. So such a line gets three spaces at its
 *       end, which the parser trims.
 * </ul>
 */
final class HeadEscapes {
  private static final List<String> HIDDEN = List.of("content-type", "content-encoding", "upgrade");

  /** The suffix is random, so that a client cannot use it to get a header past a proxy's rules. */
  private static final String SUFFIX =
      "-" + HexFormat.of().toHexDigits(new SecureRandom().nextLong());

  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private @Nullable BitSet marks;

  /** Whether the first {@code length} bytes of a line are the name of a header to hide. */
  static boolean isHidden(byte[] line, int length) {
    for (var name : HIDDEN) {
      if (name.length() == length
          && name.equalsIgnoreCase(new String(line, 0, length, StandardCharsets.ISO_8859_1))) {
        return true;
      }
    }
    return false;
  }

  /** Returns the name under which the client has sent a parsed header. */
  static String originalName(String name) {
    return name.endsWith(SUFFIX) ? name.substring(0, name.length() - SUFFIX.length()) : name;
  }

  /** Marks the colon after a name to hide, a byte of a target, or the end of a line to pad. */
  void mark(int index) {
    if (marks == null) {
      marks = new BitSet();
    }
    marks.set(index);
  }

  boolean isEmpty() {
    return marks == null;
  }

  /** Copies the next part of the read with its changes, and removes their marks. */
  ByteString copy(byte[] read, int from, int length) {
    var marked = marks;
    if (marked == null) {
      return ByteString.fromArray(read, from, length);
    }
    var escaped = new ByteArrayOutputStream(length + HIDDEN.size() * SUFFIX.length());
    int end = from + length;
    int copied = from;
    for (int at = marked.nextSetBit(from); at >= 0 && at < end; at = marked.nextSetBit(at + 1)) {
      escaped.write(read, copied, at - copied);
      escaped.writeBytes(replacement(read[at]).getBytes(StandardCharsets.US_ASCII));
      copied = at + 1;
    }
    escaped.write(read, copied, end - copied);
    marks = marked.length() > end ? marked : null;
    return ByteString.fromArrayUnsafe(escaped.toByteArray());
  }

  private static String replacement(byte marked) {
    return switch (marked) {
      case ':' -> SUFFIX + ":";
      case '\r' -> "   \r";
      case '\n' -> "   \n";
      default -> "%" + HEX.toHexDigits(marked);
    };
  }
}
