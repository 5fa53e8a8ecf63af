package coffer.node.cluster;

import coffer.node.bucket.BucketActor;
import coffer.node.bucket.BucketActor.Command;
import coffer.node.bucket.BucketActor.Refused;
import coffer.node.bucket.BucketActor.Reply;
import coffer.node.index.ObjectIndex;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerGate;
import coffer.node.peer.PeerServer;
import coffer.node.peer.tls.NodeTls;
import coffer.stage.Reason;
import coffer.stage.Timeouts;
import coffer.store.Failure;
import coffer.store.bucket.Bucket;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.japi.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's membership in the Pekko cluster of its zone. An actor system that has been removed from
 * its cluster cannot return, so this replaces the {@link ZoneSystem} while the rest of the node
 * runs on. Meanwhile the buckets' actors are unavailable at once, and requests read the index.
 */
public final class ZoneCluster implements ZoneActors {
  private static final Logger LOG = LoggerFactory.getLogger(ZoneCluster.class);
  private static final Reply AWAY =
      new Refused(Failure.UNAVAILABLE.wireName(), "The bucket's actor is unavailable.");

  private final String nodeId;
  private final Supplier<ZoneSystem> systems;
  private final Executor requests;
  private final Map<RejoinReason, Long> rejoins = new ConcurrentHashMap<>();
  private volatile boolean closed;
  private volatile Optional<Worker> membership = Optional.empty();
  private volatile Optional<ZoneSurvey> survey = Optional.empty();

  // Changed under this object's monitor.
  private volatile Optional<ZoneSystem> current;
  private Optional<ZoneSystem.Buckets> buckets = Optional.empty();

  /**
   * The pauses of joining.
   *
   * @param round between two rounds of the bootstrap
   * @param rejoin before the first rejoin. It outlasts the leases of the former actors, on which
   *     {@link #exclusive} relies
   */
  record Pace(Duration round, Duration rejoin) {
    static final Pace USUAL = new Pace(Duration.ofSeconds(1), Duration.ofSeconds(3));
  }

  private ZoneCluster(String nodeId, Supplier<ZoneSystem> systems, Executor requests) {
    this.nodeId = nodeId;
    this.systems = systems;
    this.requests = requests;
    current = Optional.of(systems.get());
  }

  /**
   * Starts the first actor system, not yet as a member of a cluster.
   *
   * @param host the address to bind, which the others dial and the certificate names
   * @param tls certificates must be of the same zone
   * @param requests runs what follows the answers of the buckets' actors
   */
  public static ZoneCluster start(
      String zone, String host, int port, NodeTls tls, PeerGate gate, Executor requests) {
    return new ZoneCluster(
        tls.name().node(), () -> ZoneSystem.start(zone, host, port, tls, gate), requests);
  }

  /** Empty between two actor systems. */
  Optional<ZoneSystem> current() {
    return current;
  }

  @Override
  public void joinZone(PeerServer server, PeerCalls calls, Members members, Workers workers) {
    joinZone(server, calls, members, workers, Pace.USUAL);
  }

  void joinZone(PeerServer server, PeerCalls calls, Members members, Workers workers, Pace pace) {
    var others = new ZoneSurvey(members, calls);
    survey = Optional.of(others);
    server.serve(ZoneSurvey.STATE.answerNow((_, _) -> state()));
    var worker = workers.add("membership in the zone", new Membership(others, pace)::round);
    membership = Optional.of(worker);
    worker.retrying(pace.round).wake();
  }

  /** The rounds that follow one actor system after the other. For one thread. */
  private final class Membership {
    private final ZoneSurvey others;
    private final Pace pace;
    private Optional<ZoneBootstrap> bootstrap = Optional.empty();
    private Duration pause = Duration.ZERO;
    private long began;
    private boolean announced = true;

    Membership(ZoneSurvey others, Pace pace) {
      this.others = others;
      this.pace = pace;
    }

    Duration round() {
      if (bootstrap.isEmpty()) {
        began = System.nanoTime();
        bootstrap =
            startSystem().map(system -> new ZoneBootstrap(others, system.view(), System::nanoTime));
      }
      current.ifPresent(system -> system.view().downRemoved(others::others));
      var reason = bootstrap.flatMap(ZoneBootstrap::round);
      if (closed) {
        return Worker.DONE;
      } else if (bootstrap.isEmpty() || reason.isPresent()) {
        return leave(reason);
      } else if (!announced && member()) {
        announced = true;
        LOG.info("rejoined the zone's actor cluster");
      }
      return pace.round;
    }

    private Duration leave(Optional<RejoinReason> reason) {
      pause =
          ZoneDecisions.backOff(pace.rejoin, pause, Duration.ofNanos(System.nanoTime() - began));
      if (reason.isPresent()) {
        LOG.warn(
            "{}; rejoining in {} s, and serving requests meanwhile",
            reason.get().clause(),
            pause.toSeconds());
        rejoins.merge(reason.get(), 1L, Long::sum);
        announced = false;
      }
      bootstrap = Optional.empty();
      stopSystem();
      return pause;
    }
  }

  /** The running actor system, or a new one; empty if none starts, for example without its port. */
  private synchronized Optional<ZoneSystem> startSystem() {
    if (current.isEmpty() && !closed) {
      try {
        var started = systems.get();
        current = Optional.of(started);
        buckets.ifPresent(started::startBuckets);
      } catch (Exception failed) {
        // Scala throws checked exceptions without declaring them.
        Worker.recordFailure(failed);
        LOG.error("cannot rejoin the zone's actor cluster, retrying: {}", Reason.of(failed));
        return Optional.empty();
      }
    }
    return current;
  }

  private synchronized void stopSystem() {
    var former = current;
    current = Optional.empty();
    former.ifPresent(ZoneSystem::close);
  }

  private ZoneAnswer state() {
    return current.map(system -> system.view().state()).orElseGet(() -> ZoneAnswer.none(nodeId));
  }

  /** Whether this node is a member of its zone's cluster. */
  public boolean member() {
    return state().member();
  }

  @Override
  public int membersUp() {
    return current.map(system -> system.view().membersUp()).orElse(0);
  }

  @Override
  public Map<String, Long> rejoins() {
    return Arrays.stream(RejoinReason.values())
        .collect(Collectors.toMap(RejoinReason::label, reason -> rejoins.getOrDefault(reason, 0L)));
  }

  @Override
  public void startBuckets(ObjectIndex index, Clock clock) {
    startBuckets(new ZoneSystem.Buckets(index, clock, BucketActor.IDLE_MAX));
  }

  synchronized void startBuckets(ZoneSystem.Buckets started) {
    buckets = Optional.of(started);
    current.ifPresent(system -> system.startBuckets(started));
  }

  @Override
  public CompletionStage<Reply> ask(
      String bucket, Function<ActorRef<Reply>, Command> message, Duration timeout) {
    var actor = current.flatMap(system -> system.actorOf(bucket));
    if (actor.isEmpty()) {
      return CompletableFuture.completedFuture(AWAY);
    }
    var answer = new CompletableFuture<Reply>();
    // The ask's own timeout never fires if its actor system terminates first.
    Timeouts.SHARED.unless(
        answer, timeout.toNanos(), () -> requests.execute(() -> answer.complete(AWAY)));
    try {
      actor
          .get()
          .ask(message, timeout)
          // Without this, callers' continuations would run in the JVM's common pool, as for all of
          // Scala's stages.
          .whenCompleteAsync((reply, _) -> answer.complete(reply == null ? AWAY : reply), requests);
    } catch (IllegalStateException terminated) {
      answer.complete(AWAY);
    }
    return answer;
  }

  @Override
  public boolean carries(Bucket bucket) {
    return bucket.documentLength() <= BucketActor.SENT_LENGTH_MAX;
  }

  @Override
  public void tell(String bucket, Command message) {
    current.flatMap(system -> system.actorOf(bucket)).ifPresent(actor -> actor.tell(message));
  }

  @Override
  public CompletionStage<Boolean> exclusive() {
    if (survey.isEmpty()) {
      return CompletableFuture.completedFuture(false);
    }
    var others = survey.get().others();
    return survey
        .get()
        .ask(others)
        .thenApplyAsync(answers -> ZoneDecisions.united(state(), answers, others.size()), requests);
  }

  @Override
  public void close() {
    closed = true;
    membership.ifPresent(Worker::stop);
    stopSystem();
  }
}
