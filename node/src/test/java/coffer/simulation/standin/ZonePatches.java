package coffer.simulation.standin;

import coffer.simulation.jvm.Before;
import coffer.simulation.jvm.Replace;
import coffer.simulation.machine.Host;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;

/**
 * Takes Pekko's cluster out of a node. The node reports its zone as whole, but no bucket's actor
 * answers, so requests read the index as they do while a real node rejoins its zone.
 */
public final class ZonePatches {
  private static final String ZONE = "coffer.node.cluster.ZoneCluster#";

  private ZonePatches() {}

  @Replace({
    ZONE + "<init>",
    ZONE + "joinZone",
    ZONE + "startBuckets",
    ZONE + "tell",
    ZONE + "close"
  })
  static void skip() {}

  @Before(ZONE + "start")
  static void listen(String zone, String host, int port) {
    Host.current().network().listen(port, _ -> {});
  }

  @Replace(ZONE + "membersUp")
  static int membersUp() {
    return Integer.MAX_VALUE;
  }

  @Replace(ZONE + "ask")
  static CompletionStage<?> ask() {
    return CompletableFuture.failedStage(new TimeoutException());
  }
}
