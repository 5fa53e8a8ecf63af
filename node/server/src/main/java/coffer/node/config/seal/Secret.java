package coffer.node.config.seal;

import coffer.durable.ProcessUser;
import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.SavedText;
import coffer.kms.rootkey.ServiceCredential;
import coffer.stage.Reason;
import coffer.vital.PrivateFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;

/**
 * A secret of the operator, in a file or an environment variable. Files are read at each use, so
 * that an agent can renew a token while the node runs.
 */
public final class Secret {
  private static final int FILE_BYTES_MAX = 64 << 10;

  private final String source;
  private final Optional<Path> file;
  private final Optional<String> value;

  private Secret(String source, Optional<Path> file, Optional<String> value) {
    this.source = source;
    this.file = file;
    this.value = value;
  }

  /**
   * @param setting the name of the setting that may name a file
   * @param variable the environment variable that is used without a file
   */
  public static Secret of(
      String setting, Optional<Path> file, String variable, Optional<String> value) {
    return new Secret(
        file.map(Path::toString).orElse(value.isPresent() ? variable : setting + " or " + variable),
        file,
        value);
  }

  /** A secret that only a file can have. */
  public static Secret in(Path file) {
    return new Secret(file.toString(), Optional.of(file), Optional.empty());
  }

  /** Where the secret is from, for messages. */
  String source() {
    return source;
  }

  /**
   * Returns the secret, a file's without white space around it.
   *
   * @throws RootKeyException if there is none
   */
  public String read() {
    var text = file.map(Secret::content).or(() -> value).orElse("");
    if (text.isEmpty()) {
      throw new RootKeyException(
          file.isPresent() ? source + " is empty" : "the root key's seal needs " + source);
    }
    return text;
  }

  private static String content(Path file) {
    ServiceCredential.requirePresent(file);
    try {
      if (Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
        throw new RootKeyException(file + " is world-readable: chmod o-rwx " + file);
      }
      return SavedText.decode(PrivateFile.read(file, FILE_BYTES_MAX)).strip();
    } catch (NoSuchFileException missing) {
      throw new RootKeyException(file + " does not exist", missing);
    } catch (AccessDeniedException denied) {
      throw new RootKeyException(
          "the user " + ProcessUser.name() + " may not read " + file, denied);
    } catch (IOException failed) {
      throw new RootKeyException("cannot read " + file + ": " + Reason.of(failed), failed);
    }
  }

  @Override
  public String toString() {
    return "Secret[" + source + "]";
  }
}
