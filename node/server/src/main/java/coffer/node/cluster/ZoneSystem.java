package coffer.node.cluster;

import coffer.node.bucket.BucketActor;
import coffer.node.bucket.BucketActor.Command;
import coffer.node.bucket.SessionHost;
import coffer.node.index.ObjectIndex;
import coffer.node.peer.PeerGate;
import coffer.node.peer.tls.NodeTls;
import coffer.stage.Reason;
import com.typesafe.config.ConfigFactory;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One incarnation of a node in its zone's Pekko cluster: an actor system that can join once. It
 * runs only membership and the buckets' actors, on threads of its own. The zone is in its name, so
 * that a wrong address cannot join two.
 */
final class ZoneSystem implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ZoneSystem.class);

  /**
   * Longer than the sum of the limits for the phases of leaving, in the actor system's settings.
   */
  private static final int CLOSE_SECONDS_MAX = 15;

  private static final Duration TERMINATION_MAX = Duration.ofSeconds(3);

  private final ActorSystem<Void> system;
  private final ZoneView view;
  private volatile Optional<ClusterSharding> sharding = Optional.empty();

  /**
   * What the buckets' actors are started with.
   *
   * @param idle time after which an idle actor is stopped
   */
  record Buckets(ObjectIndex index, Clock clock, Duration idle) {}

  private ZoneSystem(ActorSystem<Void> system, String nodeId) {
    this.system = system;
    view = new ZoneView(system, nodeId);
    ((ZoneScheduler) Adapter.toClassic(system).scheduler()).restWhile(view::isSettled);
  }

  /** Starts the actor system and binds its port, not yet as a member of a cluster. Blocks. */
  static ZoneSystem start(String zone, String host, int port, NodeTls tls, PeerGate gate) {
    var address =
        ConfigFactory.parseMap(
            Map.of(
                "pekko.remote.artery.canonical.hostname", host,
                "pekko.remote.artery.canonical.port", port));
    var settings =
        address.withFallback(PekkoClassLoader.settings().getConfig("coffer.zone-system"));
    var setup =
        ActorSystemSetup.create(PekkoClassLoader.setup(settings))
            .and(SSLEngineProviderSetup.create(_ -> new MutualTls(tls, gate)));
    return new ZoneSystem(
        ActorSystem.create(Behaviors.empty(), "coffer-" + zone, setup), tls.name().node());
  }

  ActorSystem<Void> system() {
    return system;
  }

  ZoneView view() {
    return view;
  }

  /** Allows buckets' actors on this node. */
  void startBuckets(Buckets buckets) {
    var settings =
        ClusterShardingSettings.create(system)
            .withPassivationStrategy(
                ClusterShardingSettings.PassivationStrategySettings$.MODULE$
                    .defaults()
                    .withIdleEntityPassivation(buckets.idle)
                    .withActiveEntityLimit(BucketActor.ACTIVE_MAX)
                    .withLeastRecentlyUsedReplacement());
    var started = ClusterSharding.get(system);
    var host =
        new SessionHost(
            buckets.idle,
            (bucket, message) -> started.entityRefFor(BucketActor.TYPE, bucket).tell(message));
    started.init(
        Entity.of(
                BucketActor.TYPE,
                entity ->
                    BucketActor.create(
                        entity.getEntityId(),
                        buckets.index,
                        buckets.clock,
                        System::nanoTime,
                        true,
                        host))
            .withSettings(settings));
    sharding = Optional.of(started);
  }

  /** A bucket's actor; empty while a message to it might wait for a member or a coordinator. */
  Optional<EntityRef<Command>> actorOf(String bucket) {
    return sharding
        .filter(_ -> view.reachesAll())
        .map(started -> started.entityRefFor(BucketActor.TYPE, bucket));
  }

  /**
   * Leaves the cluster, which hands over the buckets' actors, and terminates the actor system.
   * Blocks.
   */
  @Override
  public void close() {
    boolean terminated;
    try {
      CoordinatedShutdown.get(system)
          .runAll(CoordinatedShutdown.actorSystemTerminateReason())
          .toCompletableFuture()
          .get(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
      // The last phase has already waited for the termination.
      terminated = system.whenTerminated().isCompleted();
    } catch (ExecutionException | TimeoutException | InterruptedException failed) {
      LOG.warn("cannot leave the zone's cluster cleanly: {}", Reason.of(failed));
      terminated = terminates();
    }
    if (!terminated) {
      abort();
    }
  }

  /**
   * Stops all actors, which frees the port and the threads. The system guardian otherwise waits for
   * Artery's streams, and some never complete: those closed during a TLS handshake, and those to a
   * node that has quarantined this one.
   */
  private void abort() {
    var classic = (ExtendedActorSystem) Adapter.toClassic(system);
    classic.systemGuardian().tell(PoisonPill.getInstance(), ActorRef.noSender());
    if (!terminates()) {
      LOG.warn("the actor system of the zone's cluster did not terminate");
    }
  }

  private boolean terminates() {
    try {
      system
          .getWhenTerminated()
          .toCompletableFuture()
          .get(TERMINATION_MAX.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException running) {
      return false;
    }
  }
}
