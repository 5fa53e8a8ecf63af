package coffer.node.admin;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.Recency;
import coffer.node.cluster.status.ReportingNodes;
import coffer.node.cluster.status.Reports;
import coffer.node.cluster.status.Safeguards;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

final class CredentialRoutesTest {
  @Test
  void rotationIsEverywhereOnlyIfAllNodesAnswer() {
    var all = new ReportingNodes(List.of("a", "b", "c")).reports();
    assertTrue(allAnswer(all));
    var some = new HashMap<>(all.byNode());
    some.remove("c");
    assertFalse(allAnswer(new Reports(all.map(), some, Set.of())));
    var late = new Recency(Set.of("c"), Set.of("c"), Set.of(), Set.of());
    assertFalse(allAnswer(new Reports(all.map(), all.byNode(), Set.of(), late)));
    assertFalse(CredentialRoutes.allAnswer(CompletableFuture.failedStage(new TimeoutException())));
  }

  private static boolean allAnswer(Reports reports) {
    var status = ClusterStatus.of("c1", reports, Safeguards.ofCluster(0));
    return CredentialRoutes.allAnswer(CompletableFuture.completedStage(status));
  }
}
