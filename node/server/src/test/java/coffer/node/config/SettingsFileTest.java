package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Configuration files as people and their editors save them: read, or refused with the cause. */
final class SettingsFileTest {
  private static final String USERS = "accounts = [{ id = \"000000000000\", ";

  @TempDir Path folder;

  private NodeConfiguration read(byte[] content) throws IOException {
    var file = Files.write(folder.resolve("coffer.conf"), content);
    return NodeConfiguration.of(NodeOptions.parse("--config", file.toString()), Map.of());
  }

  private NodeConfiguration read(String text) throws IOException {
    return read(text.getBytes(StandardCharsets.UTF_8));
  }

  private String refusal(byte[] content) {
    var refused = assertThrows(StartException.class, () -> read(content));
    var message = String.valueOf(refused.getMessage());
    assertFalse(message.contains("\n") || message.contains("hunter2"), message);
    return message.replace(folder + "/", "");
  }

  @ParameterizedTest
  @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true", "UTF-16LE, false"})
  void acceptsCommonEncodings(String charset, boolean marked) throws IOException {
    for (var end : List.of("\n", "\r\n", "\r")) {
      var text = String.join(end, "# où", "port = 9001,", "\ttls = TRUE", "domains = [a.test,]");
      var settings =
          read(((marked ? "\uFEFF" : "") + text + end).getBytes(Charset.forName(charset)));
      assertEquals(9001, settings.port());
      assertTrue(settings.tls());
      assertEquals(List.of("a.test"), settings.domains());
    }
  }

  @Test
  void overriddenSettingIsValidated() throws IOException {
    var file = Files.writeString(folder.resolve("coffer.conf"), "port = abc").toString();
    var line = NodeOptions.parse("--config", file, "--port", "9001");
    assertThrows(StartException.class, () -> NodeConfiguration.of(line, Map.of()));
  }

  @Test
  void rejectsOtherCodePages() {
    var text = "port = 9001\n# où\n".getBytes(StandardCharsets.ISO_8859_1);
    assertEquals(
        "the configuration file coffer.conf: line 2 is not UTF-8 text: save the file as UTF-8",
        refusal(text));
  }

  @ParameterizedTest
  @CsvSource({
    "10 GB, 10000000000",
    "10GB, 10000000000",
    "10gb, 10000000000",
    "10GiB, 10737418240",
    "10 gib, 10737418240",
    "512m, 536870912",
    "1048576, 1048576",
  })
  void parsesSizes(String written, long bytes) throws IOException {
    assertEquals(bytes, read("index-cache = " + written).indexCache());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "lifecycle { interval = 1x }|1: lifecycle.interval = 1x: expected a duration in ms, s, m,",
        "port = many|1: port = many: expected a number from 0 to 65535",
        "port = [9000]|1: port = [...]: expected a number",
        "tls = maybe|1: tls = maybe: expected true or false",
        "index-cache = 10 pounds|1: index-cache = 10 pounds: expected a size, for example 512 MiB",
        "zone = a--b|1: zone = a--b: expected something like zone1-az1",
        "domains = [a.test, //b]|1: domains: the [ of line 1 is not",
        "domains = [a.test, a_b]|1: domains = a_b: expected something like s3.example.org",
        "prot = 1|1: unknown setting prot: did you mean port?",
        "strictSessions = on|1: unknown setting strictSessions: did you mean strict-sessions?",
        "lifecycle { dya = 1s }|1: unknown setting lifecycle.dya: did you mean day?",
        "accounts = [ { id = 1 }|1: accounts: the [ of line 1 is not closed",
        "port 9000|1: port: expected NAME = VALUE",
        "host =%zone = x|1: host: expected a value after the name",
        "zone = x%host = %%|2: host: expected a value after the name",
        "data = C:\\data|1: data: did not expect : here: put a value that holds it in double"
            + " quotes",
        "zone = “zone1-az1”|1: zone = “zone1-az1”: expected plain double quotes around it",
        "zone = 'zone1-az1'|1: zone = 'zone1-az1': expected double quotes around it",
        "port = 1%region = ${NOT_THERE}|2: region: ${NOT_THERE} is not set in the environment",
      })
  void errorNamesLineAndExpectedValue(String text, String message) {
    var refused = refusal(text.replace('%', '\n').getBytes(StandardCharsets.UTF_8));
    assertTrue(refused.startsWith("the configuration file coffer.conf, line " + message), refused);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "uesrs = []|1: unknown setting accounts.uesrs: did you mean users?",
        "keys = [{%access-key-id = A, secret-acess-key = hunter2|2: unknown setting accounts.keys.",
        "keys = [{%access-key-id = A, secret-access-key = “hunter2”|2: accounts.keys.secret-access",
        "keys = [{ secret-access-key = hunter2%access-key-id = a/b|2: accounts.keys.access-key-id",
        "users = [{%name = a/b|2: accounts.users.name = a/b: expected up to 64 letters",
        "users = [{ name = a, policies = [{%Statement = [{%Efect = Allow|3: a policy of user a: ",
      })
  void errorNamesLineOfAccountSettings(String text, String message) {
    var close = new StringBuilder();
    for (char open : text.replaceAll("[^{\\[\\]]", "").replace("[]", "").toCharArray()) {
      close.insert(0, open == '{' ? '}' : ']');
    }
    var whole = USERS + text.replace('%', '\n') + close + "}]";
    var refused = refusal(whole.getBytes(StandardCharsets.UTF_8));
    assertTrue(refused.startsWith("the configuration file coffer.conf, line " + message), refused);
  }

  @Test
  void resolvesIncludesRelativeToFile() throws IOException {
    Files.writeString(folder.resolve("more.conf"), "\uFEFFport = 9002\r\n");
    assertEquals(9002, read("include \"more.conf\"\nhost = \"::1\"").port());
    Files.writeString(folder.resolve("more.conf"), "\nport = x");
    assertTrue(
        refusal("include \"more.conf\"".getBytes(StandardCharsets.UTF_8)).contains("line 2: port"));
  }

  @Test
  void acceptsVariablesWithQuotesAndLineBreaks() {
    var line = NodeOptions.parse();
    assertEquals(
        "eu-west-1", NodeConfiguration.of(line, Map.of("COFFER_REGION", "eu-west-1\r")).region());
    var others = Map.of("COFFER_PORT", "tcp://10.0.0.1:9000", "COFFER_SERVICE_HOST", "10.0.0.1");
    assertEquals(9000, NodeConfiguration.of(line, others).port());
    var misspelt = Map.of("COFFER_ROOT_PASSPHRASSE", "hunter2");
    var refused = assertThrows(StartException.class, () -> NodeConfiguration.of(line, misspelt));
    assertEquals(
        "unknown variable COFFER_ROOT_PASSPHRASSE: did you mean COFFER_ROOT_PASSPHRASE?",
        refused.getMessage());
  }

  @Test
  void acceptsOptionsWithEqualsSign() {
    assertEquals(9003, NodeOptions.parse("--port=9003").port().orElseThrow());
  }
}
