package coffer.node.cluster;

import coffer.node.cluster.ZoneDecisions.Rounds;
import coffer.node.cluster.ZoneDecisions.Step;
import coffer.node.peer.Member;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The bootstrap of one actor system into its zone's Pekko cluster. It asks the other nodes of the
 * zone in every round until this one is a member, and then in every tenth, to detect a second
 * cluster. For one thread.
 */
final class ZoneBootstrap {
  /** Longest time without membership, after which a new actor system has a better chance. */
  static final Duration JOINING_MAX = Duration.ofMinutes(2);

  private static final Logger LOG = LoggerFactory.getLogger(ZoneBootstrap.class);
  private static final int JOIN_AGAIN_ROUNDS = 5;
  private static final int GUARD_ROUNDS = 10;

  /** This node's view of the Pekko cluster. */
  interface Cluster {
    ZoneAnswer state();

    /** Whether this actor system is out of the cluster for good. */
    boolean ended();

    void join(Member node);
  }

  private final ZoneSurvey survey;
  private final Cluster cluster;
  private final LongSupplier nanoTime;
  private long apartSince;
  private Rounds rounds = Rounds.NONE;
  private Map<String, String> suspects = Map.of();
  private int sinceJoin = JOIN_AGAIN_ROUNDS;
  private int sinceGuard = GUARD_ROUNDS;

  ZoneBootstrap(ZoneSurvey survey, Cluster cluster, LongSupplier nanoTime) {
    this.survey = survey;
    this.cluster = cluster;
    this.nanoTime = nanoTime;
    apartSince = nanoTime.getAsLong();
  }

  /** Runs one round, and returns why the actor system must be replaced, if so. Blocks. */
  Optional<RejoinReason> round() {
    if (cluster.ended()) {
      return Optional.of(RejoinReason.DOWNED);
    }
    if (cluster.state().member()) {
      apartSince = nanoTime.getAsLong();
      return givesWay() ? Optional.of(RejoinReason.SECOND_CLUSTER) : Optional.empty();
    }
    var waited = Duration.ofNanos(nanoTime.getAsLong() - apartSince);
    if (waited.compareTo(JOINING_MAX) > 0) {
      return Optional.of(RejoinReason.STUCK);
    }
    join(waited);
    return Optional.empty();
  }

  private void join(Duration waited) {
    var members = survey.members();
    var self = members.self();
    var others = survey.others();
    var answers = survey.round(others);
    rounds = rounds.then(ZoneDecisions.answering(self.nodeId(), answers));
    var zone = others.stream().map(Member::nodeId).collect(Collectors.toSet());
    zone.add(self.nodeId());
    switch (ZoneDecisions.step(self.nodeId(), zone, answers, rounds, waited)) {
      case Step.JoinSelf() -> joinOnce(self);
      case Step.JoinNode(var nodeId) -> members.byId(nodeId).ifPresent(this::joinOnce);
      case Step.Wait() ->
          LOG.debug("{} of {} nodes of the zone answered", answers.size(), zone.size());
    }
  }

  /** Joining takes a few rounds; it is repeated in case it fails. */
  private void joinOnce(Member node) {
    if (++sinceJoin >= JOIN_AGAIN_ROUNDS) {
      sinceJoin = 0;
      cluster.join(node);
    }
  }

  /** Only if two surveys in a row find the same second cluster, since leaders change. */
  private boolean givesWay() {
    if (++sinceGuard < GUARD_ROUNDS) {
      return false;
    }
    sinceGuard = 0;
    var own = cluster.state();
    var found = new HashMap<String, String>();
    for (var answer : survey.ask(survey.others()).join()) {
      if (ZoneDecisions.givesWay(own, answer)) {
        found.put(answer.nodeId(), own.incarnation() + " " + answer.incarnation());
      }
    }
    boolean again = found.entrySet().stream().anyMatch(suspects.entrySet()::contains);
    suspects = found;
    return again;
  }
}
