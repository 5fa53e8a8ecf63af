package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.report.PeerView;
import coffer.node.cluster.report.SettingDigests;
import coffer.node.peer.route.WireJson;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SettingDigestsTest {
  private static final Map<String, String> USUAL = Map.of("region", "one", "accounts", "secret");

  private final ReportingNodes cluster = new ReportingNodes();

  SettingDigestsTest() {
    ReportingNodes.IDS.forEach(id -> configure(id, USUAL, 1));
  }

  private SettingDigests configure(String node, Map<String, String> values, int key) {
    var digests = SettingDigests.of(values, new byte[] {(byte) key});
    cluster.node(node).peerView = Optional.of(new PeerView(List.of(), false, digests));
    return digests;
  }

  @Test
  void rollingChangeIsShownAndLeavesTheClusterHealthy() {
    assertEquals(List.of(), cluster.conditions());
    var digests = configure("c", Map.of("region", "one", "sign-on", "secret"), 1);
    var status = cluster.status();
    assertTrue(status.healthy());
    assertEquals(
        "The nodes differ in accounts (on zc/c), sign-on (on zc/c).",
        status.conditions().getFirst().summary());
    assertFalse(digests.byName().values().stream().anyMatch(WireJson.text(status)::contains));
  }

  @Test
  void otherRegionIsAnError() {
    configure("c", Map.of("region", "two", "accounts", "secret"), 1);
    assertEquals(List.of("SETTINGS_CONFLICT 1"), cluster.conditions());
    assertFalse(cluster.status().healthy());
  }

  @Test
  void digestsDependOnTheRootKeyAndItsRotationIsNoDifference() {
    var before = configure("b", USUAL, 1).byName().values();
    assertTrue(Collections.disjoint(before, configure("c", USUAL, 2).byName().values()));
    assertEquals(List.of(), cluster.conditions());
  }
}
