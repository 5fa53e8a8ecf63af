package coffer.node;

import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.config.OffsetClock;
import coffer.node.start.Node;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The training run of the JVM's ahead-of-time cache, started by {@code deploy/bin/train.sh}: a
 * standalone node that starts and stops, and after it {@link Main} as a node of a cluster.
 */
final class Training {
  private Training() {}

  /**
   * @param arguments a folder for the lone node's data, then those of {@link Main}
   */
  public static void main(String[] arguments) {
    var lone = NodeOptions.parsePlain(List.of("--data", arguments[0], "--port", "0"));
    var settings = NodeConfiguration.of(lone.orElseThrow(), Map.of()).settings();
    Node.start(settings, OffsetClock.system(), () -> {}).node().close();
    Main.main(Arrays.copyOfRange(arguments, 1, arguments.length));
  }
}
