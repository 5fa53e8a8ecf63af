package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.report.Activity;
import coffer.node.cluster.report.Background;
import coffer.node.cluster.report.DriveReport;
import coffer.node.peer.level.Levels;
import coffer.node.peer.route.WireJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ConversionTest {
  private static final DriveReport DRIVE =
      new DriveReport("0", "data", "ok", false, false, false, 1, 1, 0, 0, 0, null, false, 1, null);

  private final ReportingNodes cluster = new ReportingNodes();

  @BeforeEach
  void upgrade() {
    cluster.levels = new Levels(6, Map.of("a", 6, "b", 6, "c", 6));
    cluster.nodes.values().forEach(node -> node.drives = List.of(DRIVE));
  }

  @Test
  void documentSaysDoneOnceAllNodesHaveAnsweredSo() {
    var json = WireJson.text(cluster.status());
    assertTrue(json.replaceAll("\\s", "").contains("\"conversion\":{\"done\":true,"), json);
    var parsed = WireJson.parse(json.getBytes(StandardCharsets.UTF_8), ClusterStatus.class);
    assertEquals(new Conversion(true, List.of()), parsed.conversion());
  }

  @ParameterizedTest
  @ValueSource(strings = {"row-encryption", "checksum-sealing", "plaintext-erasure"})
  void eachStepIsPending(String step) {
    var work = new Activity(step, null, null, null, null);
    cluster.node("b").background = new Background(List.of(work), false);
    assertEquals(new Conversion(false, List.of("b")), cluster.status().conversion());
  }

  @Test
  void silenceIsNoEvidence() {
    cluster.node("c").down = true;
    assertEquals(new Conversion(false, List.of("c")), cluster.status().conversion());
  }

  @Test
  void nodeOfAnEarlierReleaseKeepsAllLogsInTheClear() {
    cluster.levels = new Levels(5, Map.of("a", 6, "b", 6, "c", 5));
    assertEquals(new Conversion(false, ReportingNodes.IDS), cluster.status().conversion());
  }
}
