package coffer.clients;

import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.start.NodeSupervisor;
import coffer.node.start.Platform;
import java.time.Clock;
import java.util.List;
import java.util.Map;

/**
 * A node in the JVM of the tests, whose code is loaded and compiled already. It logs to the output
 * of the test.
 */
final class EmbeddedNode implements StartedServer.Run {
  private final NodeSupervisor supervisor;

  /**
   * Returns once the node serves.
   *
   * @param options those of {@code coffer serve}
   */
  EmbeddedNode(List<String> options, Map<String, String> environment, Clock clock) {
    var configuration =
        NodeConfiguration.of(NodeOptions.parse(options.toArray(String[]::new)), environment);
    supervisor =
        new NodeSupervisor(
            configuration, Platform.ofMachine(clock), (_, reason) -> System.err.println(reason));
    supervisor.start();
  }

  @Override
  public void stop() {
    supervisor.close();
  }

  @Override
  public void discard() {
    supervisor.close();
  }
}
