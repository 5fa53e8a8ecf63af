package coffer.audit;

import coffer.audit.AuditChain.Link;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The two ends of an audit log, without which nobody would miss its oldest or newest records. The
 * file {@code audit-head} is one line of fixed length: number and code of both, and a code over
 * these.
 *
 * @param before the record before the oldest one that is kept
 * @param last the newest record
 */
record AuditHead(Link before, Link last) {
  static final String FILE = "audit-head";

  private static final int LINKS = 4;

  /** Reads the file; empty if there is none, or if it was changed. */
  static Optional<AuditHead> read(Path file, AuditChain chain) throws IOException {
    String text;
    try {
      text = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
    } catch (NoSuchFileException none) {
      return Optional.empty();
    }
    int code = text.lastIndexOf(' ');
    if (code < 0 || !text.substring(code + 1).equals(chain.code(text.substring(0, code)))) {
      return Optional.empty();
    }
    var words = text.substring(0, code).split(" ", LINKS);
    return Optional.of(new AuditHead(link(words[0], words[1]), link(words[2], words[3])));
  }

  /** The number of the record before the oldest one that is kept, without a check; else 0. */
  static long retired(Path file) {
    try {
      var text = Files.readString(file, StandardCharsets.ISO_8859_1);
      return HexFormat.fromHexDigitsToLong(text.split(" ", 2)[0]);
    } catch (IOException | IllegalArgumentException damaged) {
      return 0;
    }
  }

  private static Link link(String sequence, String mac) {
    return new Link(HexFormat.fromHexDigitsToLong(sequence), mac);
  }

  private static String text(Link link) {
    return HexFormat.of().toHexDigits(link.sequence()) + " " + link.mac();
  }

  /** Overwrites the file in place. */
  void write(FileChannel file, AuditChain chain) throws IOException {
    var text = text(before) + " " + text(last);
    var line =
        ByteBuffer.wrap((text + " " + chain.code(text) + "\n").getBytes(StandardCharsets.US_ASCII));
    for (long at = 0; line.hasRemaining(); at = line.position()) {
      file.write(line, at);
    }
  }
}
