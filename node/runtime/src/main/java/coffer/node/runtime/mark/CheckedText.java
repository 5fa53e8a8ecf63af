package coffer.node.runtime.mark;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Text whose last line is {@code # check=}, followed by the CRC32C of all before it in hex. */
public final class CheckedText {
  /** Shells and properties files take the line for a comment. */
  private static final String CHECK = "# check=";

  private CheckedText() {}

  /** Appends the checksum to whole lines. */
  public static byte[] encode(String lines) {
    return (lines + CHECK + checksum(lines) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  /** The lines before the checksum; empty if that is missing or wrong. */
  public static Optional<String> decode(byte[] content) {
    var text = new String(content, StandardCharsets.UTF_8);
    int check = text.lastIndexOf(CHECK);
    return check < 0
        ? Optional.empty()
        : Optional.of(text.substring(0, check))
            .filter(lines -> text.substring(check).strip().equals(CHECK + checksum(lines)));
  }

  public static boolean isIntact(byte[] content) {
    return decode(content).isPresent();
  }

  private static String checksum(String lines) {
    var crc = new CRC32C();
    crc.update(lines.getBytes(StandardCharsets.UTF_8));
    return Long.toHexString(crc.getValue());
  }
}
