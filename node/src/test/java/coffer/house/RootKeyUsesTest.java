package coffer.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Whoever puts a new secret under the root key must say what becomes of it after a leak. */
final class RootKeyUsesTest {
  private static final Pattern ROOT_KEY = Pattern.compile("\\bRootKey\\b");
  private static final Pattern USE = Pattern.compile("(?<!Buffer)\\.(derive|wrap)\\(");

  /** The beginnings of the rows of the manual's table, by the class that derives or wraps. */
  private static final Map<String, String> SECRETS =
      Map.ofEntries(
          Map.entry("KeyProtocols", "Keys of sessions"),
          Map.entry("JoinTokens", "Keys of join tokens"),
          Map.entry("AuditKeys", "Keys that authenticate"),
          Map.entry("FolderBinding", "Keys that authenticate"),
          Map.entry("OwnSettingDigests", "Key with which nodes compare"),
          Map.entry("NodeSecrets", "Keys of backups"),
          Map.entry("RootKeySealer", "Material of symmetric KMS keys"),
          Map.entry("RootCredentialsRow", "Generated root credentials"),
          Map.entry("WrappedCredentials", "Generated root credentials"),
          Map.entry("ClusterAuthority", "Certificate authority"),
          Map.entry("IdentityFiles", "Certificate authority"),
          Map.entry("AccessKeyOperations", "Access keys"),
          Map.entry("TargetSecrets", "Secrets of webhooks"));

  /** These derive only names and check values, or keep the earlier root keys under the new one. */
  private static final Set<String> WITHOUT_SECRET =
      Set.of("RootKey", "RootKeyCheck", "RotatedCheck", "RingSecrets", "StoreParts");

  @Test
  void manualSaysWhoRenewsEachSecret() throws IOException {
    var users = new TreeSet<String>();
    for (var file : Checkout.OWN.productSources()) {
      if (usesRootKey(Files.readString(file))) {
        users.add(file.getFileName().toString().replace(".java", ""));
      }
    }
    users.removeAll(WITHOUT_SECRET);
    assertEquals(new TreeSet<>(SECRETS.keySet()), users, "coffer rekey must renew or list each");
    var page = Files.readString(SourcesTest.CHECKOUT.resolve("docs/operate/leaks.md"));
    SECRETS.values().forEach(row -> assertTrue(page.contains("\n| " + row), row));
  }

  @Test
  void aNewUseIsNoticed() {
    assertTrue(usesRootKey("byte[] seal(RootKey key) { return key.wrap(PURPOSE, secret); }"));
  }

  private static boolean usesRootKey(String source) {
    return ROOT_KEY.matcher(source).find() && USE.matcher(source).find();
  }
}
