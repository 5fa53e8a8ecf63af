package coffer.node.cli;

import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.cluster.status.HealthCondition;
import coffer.node.config.StartException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests of commands that have done their work, but not on all nodes. */
final class PartialSuccessTest {
  @Test
  void startIsASuccessOnlyIfTheClusterIsKnownToBeHealthy() {
    var down =
        new HealthCondition(
            "NODES_DOWN", HealthCondition.Severity.WARNING, 1, "A node is down.", "");
    ClusterCommand.Up.requireHealthy(Optional.of(List.of()));
    assertThrows(
        StartException.class, () -> ClusterCommand.Up.requireHealthy(Optional.of(List.of(down))));
    assertThrows(StartException.class, () -> ClusterCommand.Up.requireHealthy(Optional.empty()));
  }

  @Test
  void rotationThatANodeHasMissedIsNoSuccess() {
    RootCredentialsCommand.requireEverywhere(true);
    assertThrows(StartException.class, () -> RootCredentialsCommand.requireEverywhere(false));
  }
}
