package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.declared.Declaration;
import coffer.http.declared.Declarations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the mistakes in declarations that are found before anything is created. */
final class DeclarationSettingsTest {
  @TempDir private Path folder;

  private Declarations read(String text, String variable) throws IOException {
    var file = Files.writeString(folder.resolve("coffer.conf"), text);
    var options = NodeOptions.ofFolder(folder.resolve("data").toString(), file.toString());
    return NodeConfiguration.of(options, Map.of("COFFER_BUCKETS", variable)).declarations();
  }

  /** A tilde stands for a line break. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          buckets = [one,~Two]                           | buckets = Two: expected a bucket name
          buckets = [one,~one]                           | bucket one is declared twice
          buckets = [{ name = one~versionning = on }]    | unknown setting buckets.versionning
          buckets = [{ name = one~account = 12 }]        | buckets.account = 12: expected twelve
          buckets = [{ name = one~encryption.algorithm = kms }] | buckets.encryption.algorithm = kms
          buckets = [{ name = a--z-az1--x-s3~versioning = on }] | bucket a--z-az1--x-s3: versioning: Directory
          buckets = [{ name = one~lifecycle = [] }]      | bucket one: lifecycle: Expected an object
          buckets = [{ name = one, lifecycle.Rules = [{~Expires = 1 }] }] | bucket one: lifecycle: The XML
          buckets = [{ name = one~policy = "{" }]        | bucket one: policy:
          s3 = false~queues = [events]                   | queue events: a node with s3 = false
          kms-keys = [alias/a,~b]                        | kms-keys = b: expected alias/
          kms-keys = [alias/a,~alias/aws/s3]             | kms-keys = alias/aws/s3: expected alias/
          queues = [{ name = q~attributes = 1 }]         | queues.attributes = 1: expected settings
          """)
  void aMistakeHasItsLine(String text, String expected) {
    var refused = assertThrows(StartException.class, () -> read(text.replace('~', '\n'), ""));
    assertTrue(
        String.valueOf(refused.getMessage()).contains("coffer.conf, line 2: " + expected),
        refused::getMessage);
  }

  @Test
  void aRuleThatCannotBeEnforcedIsRefused() {
    var text =
        """
        buckets = [{ name = one, lifecycle.Rules = [
          { Status = Enabled, Filter {}, Expiration.Days = 1 }
          { Status = Enabled, Filter {}, Transitions = [{ Days = 30, StorageClass = GLACIER }] }
        ] }]
        """;
    var refused = assertThrows(StartException.class, () -> read(text, ""));
    assertTrue(
        String.valueOf(refused.getMessage()).matches(".*, line 3: .*Transition"),
        refused::getMessage);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2024.10", "2024.1", "01", "-0", "1e3", "1.0", "12345678901234567890.5"})
  void aPrefixThatLooksLikeANumberStaysAsItIsWritten(String prefix) throws IOException {
    var rule = "{ Status = Enabled, Filter.Prefix = " + prefix + ", Expiration.Days = 7 }";
    var declared = read("buckets = [{ name = one, lifecycle.Rules = [" + rule + "] }]", "");
    var rules = declared.buckets().getFirst().settings().getFirst().text();
    assertTrue(
        rules.contains("\"Prefix\":\"" + prefix + "\"") && rules.contains("\"Days\":7"), rules);
  }

  @Test
  void theVariableAddsPlainBuckets() throws IOException {
    var buckets = read("buckets = [{ name = one, versioning = on }]", "two, one three,").buckets();
    assertEquals(List.of("one", "two", "three"), buckets.stream().map(Declaration::name).toList());
    assertEquals(1, buckets.getFirst().settings().size());
    var refused = assertThrows(StartException.class, () -> read("{}", "one;two"));
    assertTrue(
        String.valueOf(refused.getMessage())
            .startsWith("the environment: COFFER_BUCKETS = one;two"));
  }
}
