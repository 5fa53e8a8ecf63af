package coffer.node.cluster;

import coffer.kms.stage.Reason;
import coffer.node.bucket.BucketActor;
import coffer.node.bucket.BucketActor.Command;
import coffer.node.bucket.BucketActor.Reply;
import coffer.node.bucket.ShardedBuckets.BucketActors;
import coffer.node.index.ObjectIndex;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerServer;
import coffer.node.peer.tls.NodeTls;
import com.typesafe.config.ConfigFactory;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.SpawnProtocol;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.io.Tcp;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Pekko cluster of one zone, with the zone in its name, so that a wrong address cannot join
 * two.
 */
public final class ZoneCluster implements BucketActors, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ZoneCluster.class);

  /**
   * Longer than the sum of the limits for the phases of leaving, in the actor system's settings.
   */
  private static final int CLOSE_SECONDS_MAX = 15;

  private static final Duration TERMINATION_MAX = Duration.ofSeconds(3);

  private final ActorSystem<SpawnProtocol.Command> system;
  private final ClusterSharding sharding;
  private volatile boolean closing;
  private volatile Optional<ZoneBootstrap> bootstrap = Optional.empty();

  /** The events after which a node must be restarted. */
  public interface Ending {
    /** The other nodes declared this one dead: it was removed from the cluster for good. */
    void downed();

    /** The zone has a second cluster, and this node's must give way. */
    void secondCluster();
  }

  private ZoneCluster(ActorSystem<SpawnProtocol.Command> system) {
    this.system = system;
    this.sharding = ClusterSharding.get(system);
  }

  /**
   * Starts the actor system, not yet as a member of a cluster.
   *
   * @param host the address to bind, which the others dial and the certificate names
   * @param port 0 for any
   * @param tls evaluated once; certificates must be of the same zone
   */
  public static ZoneCluster start(String zone, String host, int port, Supplier<NodeTls> tls) {
    var settings =
        ConfigFactory.parseMap(
            Map.of(
                "pekko.remote.artery.canonical.hostname",
                host,
                "pekko.remote.artery.canonical.port",
                port,
                "pekko.remote.artery.transport",
                "tls-tcp"));
    var setup =
        ActorSystemSetup.create(PekkoClassLoader.setup(settings))
            .and(SSLEngineProviderSetup.create(classic -> new MutualTls(tls.get())));
    return new ZoneCluster(ActorSystem.create(SpawnProtocol.create(), "coffer-" + zone, setup));
  }

  public ActorSystem<SpawnProtocol.Command> system() {
    return system;
  }

  /**
   * Joins the zone's cluster, and watches for a second one. Does not wait for the result; the only
   * node of a zone joins itself at once.
   *
   * @param server receives the other nodes' requests for this one's state
   * @param ending notified, on any thread, when this node must be restarted
   */
  public void joinZone(PeerServer server, PeerCalls calls, Members members, Ending ending) {
    joinZone(server, calls, members, ending, ZoneBootstrap.Pace.USUAL);
  }

  void joinZone(
      PeerServer server, PeerCalls calls, Members members, Ending ending, ZoneBootstrap.Pace pace) {
    // Removed without leaving means downed.
    org.apache.pekko.cluster.Cluster.get(system)
        .registerOnMemberRemoved(
            () -> {
              if (!closing) {
                LOG.error(
                    "the other nodes of the zone declared this node dead and removed it from the"
                        + " cluster");
                ending.downed();
              }
            });
    var view = new ZoneView(system, members.self().nodeId());
    var made = new ZoneBootstrap(members, calls, view, ending::secondCluster, pace);
    bootstrap = Optional.of(made);
    server.register(ZoneBootstrap.PATH, made);
    made.start();
  }

  /** Whether this node is a member of its zone's cluster. */
  public boolean member() {
    return new ZoneView(system, "").state().member();
  }

  /**
   * Number of members that are up; 0 while this node is not. Only these count when the cluster
   * decides who goes on without an unreachable node.
   */
  public int membersUp() {
    return new ZoneView(system, "").membersUp();
  }

  /** Allows buckets' actors on this node. */
  public void startBuckets(ObjectIndex index, Clock clock) {
    startBuckets(index, clock, BucketActor.IDLE_MAX);
  }

  /**
   * @param idle time after which an idle actor is stopped
   */
  void startBuckets(ObjectIndex index, Clock clock, Duration idle) {
    var settings =
        ClusterShardingSettings.create(system)
            .withPassivationStrategy(
                ClusterShardingSettings.PassivationStrategySettings$.MODULE$
                    .defaults()
                    .withIdleEntityPassivation(idle));
    sharding.init(
        Entity.of(
                BucketActor.TYPE,
                entity ->
                    BucketActor.create(
                        entity.getEntityId(),
                        index,
                        clock,
                        System::nanoTime,
                        bootstrap.isPresent()))
            .withSettings(settings));
  }

  @Override
  public CompletionStage<Reply> ask(
      String bucket, Function<ActorRef<Reply>, Command> message, Duration timeout) {
    return sharding
        .entityRefFor(BucketActor.TYPE, bucket)
        .ask(message, timeout)
        // Without this, callers' continuations would run in the JVM's common pool, as for all of
        // Scala's stages.
        .thenApplyAsync(reply -> reply, system.executionContext());
  }

  @Override
  public void tell(String bucket, Command message) {
    sharding.entityRefFor(BucketActor.TYPE, bucket).tell(message);
  }

  /**
   * Leaves the cluster, which hands over the buckets' actors, and terminates the actor system.
   * Blocks.
   *
   * <p>Waits for the phases of leaving, not for the last actor: an Artery connection that is closed
   * during its TLS handshake may never terminate (seen in 3 of 32 shutdowns on a busy machine; the
   * streams of TLSActor remain). It has nothing left to hand over, and ends with the process.
   */
  @Override
  public void close() {
    closing = true;
    bootstrap.ifPresent(ZoneBootstrap::close);
    try {
      CoordinatedShutdown.get(system)
          .runAll(CoordinatedShutdown.actorSystemTerminateReason())
          .toCompletableFuture()
          .get(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException | InterruptedException failed) {
      LOG.warn("cannot leave the zone's cluster cleanly: {}", Reason.of(failed));
    }
    freePorts();
  }

  /**
   * Closes the sockets. Artery does so only after its streams have completed, which some never do
   * when another node has quarantined this one. This process may start the node again, and then
   * needs the port.
   */
  private void freePorts() {
    var classic = Adapter.toClassic(system);
    if (!terminates(TERMINATION_MAX)) {
      // The guardian waits for Artery and stops no actors any more, so stop the owner of the
      // sockets.
      var sockets = Tcp.get(classic).manager();
      sockets.tell(PoisonPill.getInstance(), sockets);
      if (!terminates(TERMINATION_MAX)) {
        LOG.warn("the actor system of the zone's cluster did not terminate");
      }
    }
  }

  private boolean terminates(Duration atMost) {
    try {
      system
          .getWhenTerminated()
          .toCompletableFuture()
          .get(atMost.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException running) {
      return false;
    }
  }
}
