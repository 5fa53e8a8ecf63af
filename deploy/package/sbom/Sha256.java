import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.jspecify.annotations.NullMarked;

/** Digests as a bill of materials writes them. */
@NullMarked
final class Sha256 {
  /** The name in both CycloneDX and the JDK. */
  static final String ALGORITHM = "SHA-256";

  private Sha256() {}

  static String of(Path file) throws IOException {
    return of(Files.newInputStream(file));
  }

  /** Closes the stream. */
  static String of(InputStream bytes) throws IOException {
    try (var digesting = new DigestInputStream(bytes, MessageDigest.getInstance(ALGORITHM))) {
      digesting.transferTo(OutputStream.nullOutputStream());
      return HexFormat.of().formatHex(digesting.getMessageDigest().digest());
    } catch (NoSuchAlgorithmException impossible) {
      throw new AssertionError("every JDK has " + ALGORITHM, impossible);
    }
  }
}
