package coffer.node;

import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.start.Node;
import coffer.stage.Reason;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The training run of the JVM's ahead-of-time cache, started by {@code deploy/bin/train.sh}. A
 * standalone node starts and stops, {@link Main} founds a cluster, and a second node joins it. All
 * run in this JVM, so that the cache has the classes and profiles of both leaders and followers.
 */
final class Training {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private Training() {}

  /**
   * @param arguments a file whose removal ends the run, a folder for the standalone node, the
   *     options of the second node, and from {@code serve} on the arguments of {@link Main}
   */
  public static void main(String[] arguments) throws InterruptedException {
    var words = List.of(arguments);
    int serve = words.indexOf("serve");
    // The threads of the first node would otherwise keep a failed run alive.
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (_, failure) -> {
              System.err.println("coffer: " + Reason.of(failure));
              Runtime.getRuntime().halt(1);
            });
    start(List.of("--data", words.get(1), "--port", "0"), Map.of()).node().close();
    Main.main(words.subList(serve, words.size()).toArray(String[]::new));
    var second = start(words.subList(2, serve), System.getenv());
    System.out.println("coffer joined http://127.0.0.1:" + second.port());
    while (Files.exists(Path.of(words.getFirst()))) {
      Thread.sleep(POLL_INTERVAL);
    }
    second.node().close();
    System.exit(0);
  }

  private static Node.Started start(List<String> options, Map<String, String> environment) {
    var parsed = NodeOptions.parsePlain(options).orElseThrow();
    return Node.start(NodeConfiguration.of(parsed, environment), Clock.systemUTC(), () -> {});
  }
}
