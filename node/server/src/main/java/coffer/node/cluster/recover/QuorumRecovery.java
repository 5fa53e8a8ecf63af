package coffer.node.cluster.recover;

import coffer.node.cluster.recover.RecoveryHandler.NewQuorum;
import coffer.node.cluster.recover.RecoveryPlan.LostGroup;
import coffer.node.cluster.topology.VoterPolicy;
import coffer.node.config.StartException;
import coffer.node.index.log.LogMembers;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.route.PeerRoute;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The recovery of a cluster's groups that have lost their quorum. First every survivor fences the
 * lost nodes; then the most advanced survivor of each group restarts as its only voter, and
 * promotes the others as any leader does. The survivors finish this without the command, and if it
 * is interrupted earlier it can be repeated. Blocks.
 */
final class QuorumRecovery {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private static final Duration FORMED_MAX = Duration.ofMinutes(5);

  private final PeerCalls calls;
  private final Survivors survivors;
  private final Operator operator;
  private final Duration startMax;

  /**
   * @param members those that the folder of a survivor last knew
   * @param startMax how long to wait for a node that is starting
   */
  QuorumRecovery(
      PeerCalls calls, Collection<Member> members, Operator operator, Duration startMax) {
    this.calls = calls;
    this.survivors = new Survivors(calls, members);
    this.operator = operator;
    this.startMax = startMax;
  }

  /**
   * @param nodeId a survivor, which must answer
   * @param patience how long a node must be silent to count as lost
   * @throws StartException with the reason why the groups were not recovered
   */
  void run(String nodeId, Duration patience) {
    operator.tell(
        "coffer: querying all nodes; waiting up to %d s for those that do not answer"
            .formatted(patience.toSeconds()));
    var plan = plan(nodeId, patience, found -> found.silent().isEmpty());
    PlanText.holdings(plan).forEach(operator::tell);
    if (!plan.gone().isEmpty() && (plan.lost().isEmpty() || !operator.givesUpIndexNodes())) {
      throw new StartException(PlanText.refusal(plan, plan.gone().getFirst()));
    }
    if (plan.lost().isEmpty()) {
      requireNoSilentZone(plan);
      operator.tell("coffer: every group has its quorum; there is nothing to recover");
      return;
    }
    if (plan.lost().stream()
        .anyMatch(group -> group.empty() && group.name().equals(RecoveryPlan.REGION))) {
      throw new StartException("no survivor has the index of the region: restore a backup");
    }
    PlanText.consequences(plan, losses(plan)).forEach(operator::tell);
    operator.requireConsent();
    var confirmed = plan(nodeId, patience, plan::equivalent);
    if (!confirmed.equivalent(plan)) {
      throw new StartException(
          "nodes have started or stopped in the meantime; nothing was changed. Run coffer recover"
              + " again");
    }
    carryOut(confirmed);
  }

  /** The first round that is as wished, or the last one within the time. */
  private Survivors.Round until(Duration limit, Predicate<Survivors.Round> wished) {
    long deadline = System.nanoTime() + limit.toNanos();
    while (true) {
      var round = survivors.ask();
      if (wished.test(round) || System.nanoTime() - deadline >= 0) {
        return round;
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  /** The first plan that is as wished, or the last one, once no node is starting. */
  private RecoveryPlan plan(String nodeId, Duration patience, Predicate<RecoveryPlan> wished) {
    var round = until(patience, each -> wished.test(each.plan()));
    if (!round.unready().isEmpty()) {
      operator.tell(
          "coffer: waiting up to %d s for %s to start"
              .formatted(startMax.toSeconds(), PlanText.name(round.unready().getFirst())));
      round = until(startMax, each -> each.unready().isEmpty());
    }
    if (!round.unready().isEmpty()) {
      throw new StartException(
          ("node %s was reached, but does not report its state: it is still starting, has stopped,"
               + " or runs a release before 0.5.0. See its log and try again; nothing was changed")
              .formatted(PlanText.name(round.unready().getFirst())));
    }
    if (round.plan().survivors().stream().noneMatch(each -> each.self().nodeId().equals(nodeId))) {
      throw new StartException(
          "the node of this folder does not answer. Start every surviving node with coffer"
              + " serve, as usual, then run coffer recover again; nothing was changed");
    }
    return round.plan();
  }

  private static void requireNoSilentZone(RecoveryPlan plan) {
    if (!plan.silentZones().isEmpty()) {
      throw new StartException(
          ("no node of %s answers, so there is nothing to recover its directory buckets from. Start"
                  + " one of its nodes, or replace them all with empty ones and run coffer recover"
                  + " again")
              .formatted(String.join(" and ", plan.silentZones())));
    }
  }

  /** By the layouts that the region's new leader has. */
  private List<LayoutLoss> losses(RecoveryPlan plan) {
    var asked =
        plan.lost().stream()
            .filter(group -> group.name().equals(RecoveryPlan.REGION))
            .map(LostGroup::source)
            .findFirst()
            .orElse(plan.survivors().getFirst());
    var lost = plan.removed().stream().map(Member::nodeId).toList();
    return call(asked, RecoveryHandler.LOSS, lost);
  }

  private void carryOut(RecoveryPlan plan) {
    for (var survivor : plan.survivors()) {
      call(survivor, RecoveryHandler.FENCE, List.copyOf(plan.fenced()));
    }
    operator.tell("coffer: the lost nodes are fenced");
    plan.lost().stream()
        .collect(Collectors.groupingBy(LostGroup::source))
        .forEach(
            (source, groups) ->
                call(
                    source,
                    RecoveryHandler.FORM,
                    groups.stream().map(QuorumRecovery::quorum).toList()));
    operator.tell("coffer: forming the new quorum");
    if (!formed(plan, until(FORMED_MAX, round -> formed(plan, round.plan())).plan())) {
      throw new StartException(
          "the new quorum is not complete yet. The survivors continue automatically: see coffer"
              + " status and their logs");
    }
    operator.tell(PlanText.outcome(plan));
  }

  private static NewQuorum quorum(LostGroup group) {
    var others = group.holders().stream().filter(each -> !each.equals(group.source()));
    return new NewQuorum(
        group.name(),
        group.term(),
        new LogMembers(List.of(group.source().peer()), others.map(Survivor::peer).toList()));
  }

  /** Whether each group has a leader and its voters again, and the lost members are gone. */
  private static boolean formed(RecoveryPlan plan, RecoveryPlan now) {
    return now.survivors().size() >= plan.survivors().size()
        && now.survivors().stream()
            .flatMap(survivor -> survivor.members().stream())
            .noneMatch(member -> Fence.covers(plan.fenced(), member))
        && plan.lost().stream()
            .allMatch(group -> now.survivors().stream().anyMatch(each -> leads(each, group)));
  }

  private static boolean leads(Survivor survivor, LostGroup group) {
    var holders =
        survivor.members().stream()
            .filter(member -> member.state() != Member.State.JOINING)
            .filter(
                member ->
                    group.holders().stream()
                        .anyMatch(each -> each.self().nodeId().equals(member.nodeId())))
            .toList();
    int voters = Math.min(VoterPolicy.FEW, VoterPolicy.planned(holders).size());
    return survivor
        .replica(group.name())
        .filter(replica -> replica.leads() && replica.log().term() >= group.term())
        .map(replica -> replica.log().voters())
        .filter(lists -> lists.size() == 1 && lists.getFirst().size() >= voters)
        .isPresent();
  }

  private <Q, A> A call(Survivor survivor, PeerRoute<Q, A> step, Q request) {
    try {
      return step.ask(calls, survivor.self(), request).join();
    } catch (CompletionException failed) {
      throw new StartException(
          "node %s has not confirmed the step \"%s\": see its log, and run coffer recover again"
              .formatted(PlanText.name(survivor.self()), RecoveryHandler.nameOf(step)));
    }
  }
}
