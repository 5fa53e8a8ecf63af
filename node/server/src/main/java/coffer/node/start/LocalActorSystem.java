package coffer.node.start;

import coffer.node.cluster.PekkoClassLoader;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The actor system that serves requests and runs the actors of keys, storage and the index. It has
 * no cluster and no port, so it lives as long as the node.
 */
final class LocalActorSystem {
  private static final Duration STOP_MAX = Duration.ofSeconds(10);

  private LocalActorSystem() {}

  static ActorSystem<Void> start(String zone) {
    var settings = ConfigFactory.parseString("pekko.actor.provider = local");
    return ActorSystem.create(
        Behaviors.empty(), "coffer-" + zone, PekkoClassLoader.setup(settings));
  }

  static void stop(ActorSystem<Void> system)
      throws ExecutionException, InterruptedException, TimeoutException {
    system.terminate();
    system
        .getWhenTerminated()
        .toCompletableFuture()
        .get(STOP_MAX.toMillis(), TimeUnit.MILLISECONDS);
  }
}
