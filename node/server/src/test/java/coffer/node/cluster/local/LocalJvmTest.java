package coffer.node.cluster.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class LocalJvmTest {
  private static final List<String> CONFIGURED = List.of("-agentpath:profiler.so", "-Xmx1g");
  private static final List<String> OWN =
      List.of("-Xmx768m", "-XX:+UseParallelGC", "-agentpath:profiler.so", "-Xmx1g");

  @Test
  void usersOptionsComeLastAndAnAgentIsLoadedOnce() {
    for (int nodes : List.of(3, 9)) {
      var options = LocalJvm.options(OWN, CONFIGURED, nodes, 2);
      assertEquals(CONFIGURED, options.subList(options.size() - 2, options.size()));
      assertEquals(1, Collections.frequency(options, "-agentpath:profiler.so"));
    }
  }

  @Test
  void onlyManyNodesOnFewCoresCompileLess() {
    assertTrue(LocalJvm.options(OWN, CONFIGURED, 9, 2).contains("-XX:-AOTReplayTraining"));
    assertFalse(LocalJvm.options(OWN, CONFIGURED, 9, 16).contains("-XX:-AOTReplayTraining"));
    assertEquals(OWN, LocalJvm.options(OWN, List.of(), 3, 2));
  }
}
