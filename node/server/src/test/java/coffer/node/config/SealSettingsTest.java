package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.WrappingKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The group {@code root-key-seal}. */
final class SealSettingsTest {
  @TempDir Path folder;

  private NodeConfiguration read(String text, Map<String, String> environment) {
    try {
      var file = Files.writeString(folder.resolve("coffer.conf"), text);
      return NodeConfiguration.of(NodeOptions.parse("--config", file.toString()), environment);
    } catch (IOException failed) {
      throw new IllegalStateException(failed);
    }
  }

  @Test
  void examplesOfThePageAreRead() throws IOException {
    var page =
        Files.readString(
            Path.of(
                System.getProperty("coffer.checkout"), "docs", "reference", "configuration.md"));
    var names =
        page.lines()
            .filter(line -> line.startsWith("# root-key-seal {"))
            .map(line -> read(line.substring(2), Map.of()).rootKey())
            .map(source -> assertInstanceOf(RootKeySource.Outside.class, source).seal().name())
            .toList();
    assertEquals(
        List.of(
            "PKCS#11 key coffer in /usr/lib/softhsm/libsofthsm2.so, slot 0",
            "transit key transit/coffer at https://vault:8200",
            "KMS key alias/coffer at https://kms:9000",
            "the command clevis"),
        names);
  }

  @Test
  void recipesOfTheManualAreRead() throws IOException {
    var page =
        Files.readString(
            Path.of(System.getProperty("coffer.checkout"), "docs", "operate", "root-key.md"));
    var kinds =
        Pattern.compile("(?<=```hocon\n)root-key-seal[^`]*")
            .matcher(page)
            .results()
            .map(recipe -> read(recipe.group(), Map.of()).rootKey())
            .map(source -> assertInstanceOf(RootKeySource.Outside.class, source).seal().kind())
            .collect(Collectors.toSet());
    assertEquals(Set.of(WrappingKey.Kind.values()), kinds);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "root-key-seal { } | expected one of pkcs11, transit, kms and command",
        "root-key-seal.command { seal = [a] } | root-key-seal.command.unseal is missing",
        "root-key-seal.command { seal = \"a b\", unseal = [b] } | expected a list in brackets",
        "root-key-seal.command { seal = [], unseal = [b] } | expected a program and its arguments",
        "root-key-seal.command { seal = [a], unseal = [b], timeout = 1h } | at most 5m",
        "root-key-seal { vault { } } | unknown setting root-key-seal.vault",
        "root-key-seal { transit { key = a } } | root-key-seal.transit.url is missing",
        "root-key-seal { transit { url = vault, key = a } } | expected a URL",
        "root-key-seal { transit { url = \"http://v.invalid\", key = a } } | url is not encrypted",
        "root-key-seal.kms { url = \"http://k.invalid\", region = a, key = a } | not encrypted",
        "root-key-seal { pkcs11 { module = /m.so, key = a, slot = -1 } } | slot = -1",
        "root-key-seal { kms { region = a, kye = b } } | did you mean key?",
        "root-key-seal { pkcs11 { module = /m.so, key = a, slot = x } } | slot = x",
      })
  void mistakesAreNamed(String text, String reason) {
    assertRefused(reason, text, Map.of());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          transit { url = "http://v.invalid", allow-http = true, key = a } | at http://v.invalid
          kms { region = cn-north-1, key = a }                             | north-1.amazonaws.com.cn
          kms { region = eu-west-1, key = a }                              | eu-west-1.amazonaws.com
          pkcs11 { module = /m, key = a, slot = 4294967296 }               | slot 4294967296
          pkcs11 { module = /m, key = a, slot = 18446744073709551615 }     | slot 18446744073709551615
          pkcs11 { module = /m, key = a, slot = 0x100000000 }              | slot 4294967296
          """)
  void sealIsFoundWhereItsSettingsSay(String group, String end) {
    var source = read("root-key-seal." + group, Map.of()).rootKey();
    var name = assertInstanceOf(RootKeySource.Outside.class, source).seal().name();
    assertTrue(name.endsWith(end), name);
  }

  @Test
  void rootKeyHasOneSource() {
    var seal = "root-key-seal { transit { url = \"http://127.0.0.1:1\", key = a } }";
    assertRefused("mutually exclusive", seal + ", root-key-file = /k", Map.of());
    assertRefused("mutually exclusive", seal, Map.of("COFFER_ROOT_PASSPHRASE", "secret"));
  }

  private void assertRefused(String reason, String text, Map<String, String> environment) {
    var refused = assertThrows(StartException.class, () -> read(text, environment));
    assertTrue(String.valueOf(refused.getMessage()).contains(reason), refused.getMessage());
  }
}
