package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.iam.SignOnSettings;
import coffer.manual.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SignOnSectionTest {
  @TempDir Path folder;

  private SignOnSettings read(String more) throws IOException {
    var text =
        "sign-on { issuer = \"https://id.example.com/\", client-id = c, roles = [r]\n%s\n}"
            .formatted(more);
    var file = Files.writeString(folder.resolve("coffer.conf"), text).toString();
    return NodeConfiguration.of(NodeOptions.parse("--config", file), Map.of())
        .clients()
        .signOn()
        .orElseThrow();
  }

  @Test
  void namesAreCompleted() throws IOException {
    var settings = read("groups { \"a.b\" = p, c = [q, r] }, scopes = [groups]");
    assertEquals("id.example.com", settings.name());
    assertEquals("https://id.example.com", settings.client().issuer());
    assertEquals(List.of("openid", "groups"), settings.scopes());
    assertEquals(List.of("arn:aws:iam::000000000000:role/r"), settings.roles());
    assertEquals(Map.of("a.b", List.of("p"), "c", List.of("q", "r")), settings.mapping().groups());
  }

  @Test
  void secretIsReadAndNeverShown() throws IOException {
    var file = Files.writeString(folder.resolve("secret"), "hush\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    var settings = read("client-secret-file = \"" + file + "\"");
    assertEquals(Optional.of("hush"), settings.client().secret());
    assertFalse(settings.toString().contains("hush"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          issuer = "http://id.example.com"                       | issuer is not encrypted
          issuer = id.example.com                                | the provider's URL
          issuer = "https://a/.well-known/openid-configuration"  | without /.well-known
          roles = []                                             | nobody has access
          roles = ["arn:aws:iam::1:user/a"]                      | name or ARN of a role
          groups = [admins]                                      | the policies of each group
          groups { a.b = p }                                     | in quotes if it has a dot
          policies = "a,b"                                       | the name of a policy
          device-client-secret-file = /a                         | device-client-id
          session-duration = 13h                                 | from 15m to 12h
          client-secret-file = /missing/secret                   | does not exist
          client-secret = hush                                   | unknown setting sign-on.client-secret
          """)
  void mistakesAreNamed(String setting, String cause) {
    var message = assertThrows(StartException.class, () -> read(setting)).getMessage();
    assertTrue(String.valueOf(message).contains(cause), message);
  }

  @Test
  void pageListsAllSettingsWithTheirDefaults() throws IOException {
    var rows = Page.reference("sign-on.md").rows("Setting", "Default");
    assertEquals(
        SignOnSection.NAMES,
        rows.stream().map(row -> Page.code(row.getFirst()).getFirst()).collect(Collectors.toSet()));
    var defaults = new StringBuilder();
    for (var row : rows) {
      var name = Page.code(row.getFirst()).getFirst();
      Page.code(row.get(1)).forEach(value -> defaults.append(name + " = " + value + "\n"));
    }
    assertEquals(read(""), read(defaults + "roles = [r]"));
  }
}
