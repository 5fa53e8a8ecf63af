package coffer.audit;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The chain of audit records, by which changed, deleted and reordered ones are found. The last two
 * members of each record are {@code auditSequence}, its number, and {@code auditMac}, the first
 * {@value #MAC_BYTES} bytes of an HMAC-SHA256 over the previous record's {@code auditMac} and this
 * line up to its own. Not thread-safe.
 */
final class AuditChain {
  static final int KEY_BYTES = 32;

  private static final int MAC_BYTES = 16;
  private static final int MAC_CHARS = 2 * MAC_BYTES;
  private static final String SEQUENCE = "\"auditSequence\":";
  private static final String MAC = ",\"auditMac\":\"";
  private static final String END = "\"}";
  private static final int NUMBER_CHARS_MAX = 19;
  private static final String ALGORITHM = "HmacSHA256";

  /**
   * The end of a chain.
   *
   * @param sequence number of the last record, from 1; 0 for none
   * @param mac its code, in hex
   */
  record Link(long sequence, String mac) {
    static final Link NONE = new Link(0, "0".repeat(MAC_CHARS));
  }

  /** A chained record as a line without its end. */
  record Line(Link link, byte[] bytes) {}

  private final Mac mac;

  AuditChain(byte[] key) {
    if (key.length != KEY_BYTES) {
      throw new IllegalArgumentException("the key of an audit log has 32 bytes");
    }
    try {
      mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key, ALGORITHM));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("Java has no " + ALGORITHM, impossible);
    }
  }

  /** The code, in hex, of some text that is not a record. */
  String code(String text) {
    return code(new byte[0], ascii(text));
  }

  private String code(byte[] first, byte[] second) {
    mac.update(first);
    return HexFormat.of().formatHex(mac.doFinal(second), 0, MAC_BYTES);
  }

  /**
   * Appends the members to a record.
   *
   * @param previous the last record that was written
   * @param sequence more than that of {@code previous}
   * @param json an object in one line
   */
  Line append(Link previous, long sequence, byte[] json) {
    var first = json.length > 2 ? "," : "";
    var body = joined(Arrays.copyOf(json, json.length - 1), ascii(first + SEQUENCE + sequence));
    var code = code(ascii(previous.mac()), body);
    return new Line(new Link(sequence, code), joined(body, ascii(MAC + code + END)));
  }

  private static byte[] joined(byte[] first, byte[] second) {
    var all = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, all, first.length, second.length);
    return all;
  }

  /** Reads the members at the end of a line, without checking the code; empty without them. */
  static Optional<Link> link(byte[] line) {
    int tail = NUMBER_CHARS_MAX + SEQUENCE.length() + MAC.length() + MAC_CHARS + END.length();
    var end =
        new String(
            line,
            Math.max(0, line.length - tail),
            Math.min(line.length, tail),
            StandardCharsets.US_ASCII);
    int mac = end.length() - END.length() - MAC_CHARS - MAC.length();
    int sequence = end.lastIndexOf(SEQUENCE);
    if (sequence < 0 || mac < sequence || !end.startsWith(MAC, mac) || !end.endsWith(END)) {
      return Optional.empty();
    }
    try {
      long number = Long.parseLong(end, sequence + SEQUENCE.length(), mac, 10);
      var code = end.substring(mac + MAC.length(), end.length() - END.length());
      return number < 1 ? Optional.empty() : Optional.of(new Link(number, code));
    } catch (NumberFormatException changed) {
      return Optional.empty();
    }
  }

  /**
   * Whether a record is as it was written, and follows another.
   *
   * @param link that of the line
   */
  boolean follows(Link previous, Link link, byte[] line) {
    int body = line.length - END.length() - MAC_CHARS - MAC.length();
    var expected = code(ascii(previous.mac()), Arrays.copyOf(line, body));
    return MessageDigest.isEqual(ascii(expected), ascii(link.mac()));
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
