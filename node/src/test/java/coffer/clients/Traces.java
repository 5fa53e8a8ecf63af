package coffer.clients;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The bytes that must be on no drive, and the search for them. */
final class Traces {
  /** Shorter ones would be found in ciphertext by chance. */
  private static final int BYTES_MIN = 8;

  private static final int OVERLAP_BYTES = 256;
  private static final int READ_BYTES = 1 << 18;

  enum Kind {
    /** A key, credential or passphrase. */
    SECRET,
    CONTENT,
    DIGEST,
    METADATA,
    /** Metadata that is also a parameter of a request in the audit log, which is readable. */
    AUDITED
  }

  record Trace(Kind kind, String name, String latin1) {
    @Override
    public String toString() {
      return kind + " " + name;
    }
  }

  private final List<Trace> all = new ArrayList<>();

  /** Returns the text. */
  String text(Kind kind, String name, String text) {
    add(kind, name, text.getBytes(UTF_8));
    return text;
  }

  /** Adds the bytes raw, in hex and in base64. */
  void bytes(Kind kind, String name, byte[] bytes) {
    add(kind, name, bytes);
    text(kind, name + " in hex", HexFormat.of().formatHex(bytes));
    text(kind, name + " in base64", Base64.getEncoder().encodeToString(bytes));
  }

  private void add(Kind kind, String name, byte[] bytes) {
    // The CRC of empty content is all zeros, and a CRC32 has few digits.
    if (bytes.length >= BYTES_MIN && new String(bytes, ISO_8859_1).chars().distinct().count() > 4) {
      all.add(new Trace(kind, name, new String(bytes, ISO_8859_1)));
    }
  }

  /** What the files below a path have, each with its file. */
  Set<String> inFiles(Path top) throws IOException {
    var found = new TreeSet<String>();
    try (var paths = Files.walk(top)) {
      for (var file :
          paths.filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)).toList()) {
        var name = top.relativize(file).toString();
        boolean audit = name.contains("audit");
        in(file, kind -> kind != Kind.AUDITED || !audit)
            .forEach(trace -> found.add(trace + " in " + name));
      }
    }
    return found;
  }

  /** What one file has, such as the image of a disk. */
  Set<String> in(Path file, Predicate<Kind> kinds) throws IOException {
    var wanted = all.stream().filter(trace -> kinds.test(trace.kind())).toList();
    var possible = new boolean[1 << 20];
    wanted.forEach(trace -> possible[hash(trace.latin1().getBytes(ISO_8859_1), 0)] = true);
    var found = new TreeSet<String>();
    var window = new byte[OVERLAP_BYTES + READ_BYTES];
    var zeros = new byte[window.length];
    try (var in = Files.newInputStream(file)) {
      for (int read; (read = in.readNBytes(window, OVERLAP_BYTES, READ_BYTES)) > 0; ) {
        int end = Arrays.equals(window, zeros) ? 0 : OVERLAP_BYTES + read;
        for (int at = 0; at + BYTES_MIN <= end; at++) {
          if (possible[hash(window, at)]) {
            var here = new String(window, at, Math.min(OVERLAP_BYTES, end - at), ISO_8859_1);
            wanted.stream()
                .filter(trace -> here.startsWith(trace.latin1()))
                .forEach(trace -> found.add(trace.toString()));
          }
        }
        System.arraycopy(window, READ_BYTES, window, 0, OVERLAP_BYTES);
      }
    }
    return found;
  }

  private static int hash(byte[] bytes, int at) {
    return (bytes[at] * 1_000_003 + bytes[at + 1] * 10_007 + bytes[at + 2] * 257 + bytes[at + 3])
        & 0xfffff;
  }
}
