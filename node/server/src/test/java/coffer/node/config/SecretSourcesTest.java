package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.ServiceCredential;
import coffer.node.config.seal.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Secrets in files, as systemd gives them to a service. */
@NullMarked
final class SecretSourcesTest {
  private static final String PASSPHRASE = "COFFER_ROOT_PASSPHRASE";

  @TempDir private Path folder = Path.of("");

  private Path credential(String name, String text) throws IOException {
    var file = Files.writeString(folder.resolve(name), text);
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));
  }

  private NodeConfiguration read(String text, Map<String, String> environment) throws IOException {
    var file = Files.writeString(folder.resolve("coffer.conf"), text);
    return NodeConfiguration.of(NodeOptions.parse("--config", file.toString()), environment);
  }

  @Test
  void secretsAreReadFromCredentials() throws IOException {
    var settings =
        read(
            "port = 0",
            Map.of(
                PASSPHRASE + "_FILE",
                credential("passphrase", "tulip anvil gravel orbit\n").toString(),
                "COFFER_ROOT_ACCESS_KEY_ID",
                "AKIDEXAMPLE",
                "COFFER_ROOT_SECRET_ACCESS_KEY_FILE",
                credential("secret", "a-secret-of-the-tests\n").toString()));
    assertArrayEquals(
        "tulip anvil gravel orbit".toCharArray(),
        assertInstanceOf(RootKeySource.Passphrase.class, settings.rootKey()).characters());
    assertEquals("a-secret-of-the-tests", settings.rootCredentials().orElseThrow().secret());
    assertEquals("1234", Secret.in(credential("pin", "1234\n")).read());
  }

  /** The node would else take a generated key, which nobody wanted. */
  @Test
  void passphraseFileThatIsUnusableStopsTheStart() throws IOException {
    var empty = credential("empty", "\n").toString();
    Map.of(
            "is empty", Map.of(PASSPHRASE + "_FILE", empty),
            "cannot be read", Map.of(PASSPHRASE + "_FILE", folder + "/none"),
            "mutually exclusive", Map.of(PASSPHRASE + "_FILE", empty, PASSPHRASE, "other"))
        .forEach(
            (reason, environment) -> {
              var refused = assertThrows(StartException.class, () -> read("port = 0", environment));
              assertTrue(
                  String.valueOf(refused.getMessage()).contains(reason), refused.getMessage());
            });
  }

  @Test
  void configurationThatNamesCredentialsIsReadBesideTheService() throws IOException {
    var credentials =
        Objects.requireNonNullElse(
            System.getenv(ServiceCredential.VARIABLE), "/run/credentials/coffer.service");
    assertEquals(
        new RootKeySource.KeyFile(Path.of(credentials, "root-key")),
        read("root-key-file = ${CREDENTIALS_DIRECTORY}/root-key", Map.of()).rootKey());
  }
}
