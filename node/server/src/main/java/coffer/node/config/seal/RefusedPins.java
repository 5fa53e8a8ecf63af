package coffer.node.config.seal;

import coffer.durable.DurableFile;
import coffer.kms.rootkey.RootKeyException;
import coffer.stage.Reason;
import coffer.store.checksum.Hashes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The durable record of the PINs that tokens have refused, since a few more attempts would lock a
 * token for all its users. Each is an empty file. Its name has only eight bits that depend on the
 * PIN, because a wrong PIN is often close to the right one, and any longer digest would give it
 * away. So one in 256 other PINs is held back too, until the operator deletes the file. Blocks.
 * Thread-safe.
 */
@NullMarked
public final class RefusedPins {
  /** The name of the record within the host folder. */
  public static final String FOLDER = "refused-pins";

  private static final Logger LOG = LoggerFactory.getLogger(RefusedPins.class);
  private static final int TOKEN_BYTES = 8;

  private final Supplier<Path> folder;
  private final Set<Path> unwritten = new HashSet<>();

  /**
   * @param folder returns the record's folder, which exists and can be written, or throws
   */
  public RefusedPins(Supplier<Path> folder) {
    this.folder = folder;
  }

  /**
   * Call before each login.
   *
   * @param refusal says who refuses which PIN, for the message
   * @throws RefusedPinException if the token has refused this PIN
   * @throws RootKeyException if a refusal could not be recorded
   */
  synchronized void requireUntried(String token, String pin, String refusal) {
    var marker = marker(token, pin);
    if (Files.exists(marker) || unwritten.contains(marker)) {
      throw refused(refusal + ", as an earlier attempt has shown", marker);
    }
  }

  /** Records a refusal, and returns what to throw. */
  synchronized RefusedPinException add(String token, String pin, String refusal) {
    var marker = marker(token, pin);
    try {
      DurableFile.replace(marker, new byte[0]);
    } catch (IOException failed) {
      unwritten.add(marker);
      LOG.error(
          "cannot record a refused PIN in {}: a restart would try it again", marker.getParent());
    }
    return refused(refusal, marker);
  }

  private static RefusedPinException refused(String refusal, Path marker) {
    return new RefusedPinException(
        "%s. It is not tried again, so that the token does not lock: correct the PIN, or if it is right, delete %s"
            .formatted(refusal, marker.getParent()));
  }

  private Path marker(String token, String pin) {
    return folder().resolve(digest(token, TOKEN_BYTES) + "-" + digest(token + "\0" + pin, 1));
  }

  private Path folder() {
    try {
      return folder.get();
    } catch (RuntimeException unusable) {
      throw new RootKeyException(
          "the root key's seal is not used while a refused PIN could not be recorded: "
              + Reason.of(unusable),
          unusable);
    }
  }

  private static String digest(String text, int bytes) {
    var digest = Hashes.sha256().digest(text.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(digest, 0, bytes);
  }
}
