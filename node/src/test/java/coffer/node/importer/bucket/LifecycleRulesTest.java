package coffer.node.importer.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.store.text.XmlElement;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LifecycleRulesTest {
  private final List<String> leftOut = new ArrayList<>();

  private Optional<String> kept(String filter, String actions) {
    var xml =
        "<LifecycleConfiguration><Rule><ID>r</ID><Status>Enabled</Status><Filter>%s</Filter>%s</Rule><ExpiryUpdatedAt>2020-01-01T00:00:00Z</ExpiryUpdatedAt></LifecycleConfiguration>"
            .formatted(filter, actions);
    var parsed = XmlElement.parse(xml.getBytes(StandardCharsets.UTF_8), "LifecycleConfiguration");
    return LifecycleRules.of(parsed, leftOut::add)
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
  }

  @Test
  void actionsOfMinioAndTransitionsAreReportedAndTheRestStays() {
    var kept =
        kept(
                "<Prefix>a&amp;b</Prefix>",
                "<Transition><Days>1</Days><StorageClass>COLD</StorageClass></Transition><Expiration><Days>3</Days><ExpiredObjectAllVersions>true</ExpiredObjectAllVersions></Expiration>")
            .orElseThrow();
    assertTrue(
        kept.contains("<Prefix>a&amp;b</Prefix></Filter><Expiration><Days>3</Days></Expiration>"),
        kept);
    assertEquals(
        List.of(
            "rule r: Coffer has no Transition", "rule r: Coffer has no ExpiredObjectAllVersions"),
        leftOut);
  }

  @Test
  void ruleWithAnUnknownFilterDoesNotExpireEverything() {
    assertEquals(
        Optional.empty(), kept("<Suffix>.tmp</Suffix>", "<Expiration><Days>3</Days></Expiration>"));
    assertTrue(leftOut.getFirst().startsWith("rule r is left out"), leftOut.toString());
  }
}
