package coffer.simulation.fault;

import coffer.node.cluster.recover.Operator;
import coffer.node.cluster.recover.Recovery;
import coffer.node.index.IndexNode;
import coffer.node.index.log.LogPeer;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.runtime.Folders;
import coffer.simulation.check.Objections;
import coffer.simulation.cluster.SimulatedNode;
import coffer.simulation.cluster.Time;
import coffer.simulation.cluster.Violation;
import coffer.simulation.scheduler.SimulatedProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loses most voters for good, and follows the manual: {@code coffer recover} on a survivor, and new
 * nodes with the drives and the shards of the lost ones. The survivors have all acknowledged
 * writes, so the usual checks apply afterwards.
 */
final class LostQuorum implements Operator {
  private static final Logger LOG = LoggerFactory.getLogger(LostQuorum.class);
  private static final Duration STEP_MAX = Duration.ofMinutes(10);
  private static final Duration CATCHING_UP = Duration.ofSeconds(5);
  private static final Duration WAIT = Duration.ofSeconds(30);
  private static final Duration FENCED_WITHIN = Duration.ofMinutes(3);

  private final Injection fault;
  private boolean interrupts;

  private LostQuorum(Injection fault) {
    this.fault = fault;
    interrupts = fault.random.nextBoolean();
  }

  static void loseAndRecover(Injection fault) throws IOException {
    fault.clients.setPaused(true);
    Time.require("every request gets an answer", STEP_MAX, fault.clients::inProgress);
    Time.sleep(CATCHING_UP);
    var lost = majorityOfVoters(fault);
    fault.begin(lost);
    for (var node : lost) {
      node.cutPower();
    }
    fault.clients.setPaused(false);
    fault.hold(lost);
    var survivors = fault.cluster.nodes().stream().filter(one -> !lost.contains(one)).toList();
    var operator = new LostQuorum(fault);
    Time.retry("coffer recover succeeds", STEP_MAX, () -> operator.recover(fault.anyOf(survivors)));
    requireFenced(fault, lost.getFirst());
    for (var node : lost) {
      joinWithOldShards(node);
    }
    lost.forEach(node -> Time.require("new nodes join", STEP_MAX, node::absence));
    IndexActions.replaceLost(fault);
    fault.checks.requireReturnOfLostBlobs();
  }

  /** One index node is always left, since no other node has their rows. */
  private static List<SimulatedNode> majorityOfVoters(Injection fault) {
    var nodes = voters(fault, fault.group());
    int majority = nodes.size() / 2 + 1;
    Collections.shuffle(nodes, fault.random);
    if (fault.cluster.hasIndexNodes()) {
      nodes.remove(fault.anyOf(voters(fault, GroupDirectory.OBJECTS)));
    }
    return nodes.subList(0, majority);
  }

  private static List<SimulatedNode> voters(Injection fault, String group) {
    var voters =
        Time.retry(
            "a node knows the voters",
            STEP_MAX,
            () -> fault.cluster.any().ask(node -> addressesOfVoters(node, group)));
    var nodes = new ArrayList<>(fault.cluster.nodes());
    nodes.removeIf(node -> !voters.contains(node.host().address()));
    return nodes;
  }

  private static List<String> addressesOfVoters(SimulatedProcess node, String group) {
    return node.get(IndexNode.class).replica(group).orElseThrow().log().members().voters().stream()
        .map(LogPeer::host)
        .toList();
  }

  private SimulatedNode recover(SimulatedNode survivor) {
    return survivor.run(
        _ -> {
          Recovery.run(
              survivor.configuration(),
              SimulatedProcess.current().get(PeerNetwork.class),
              WAIT,
              this);
          return survivor;
        });
  }

  @Override
  public void tell(String line) {
    LOG.info("{}", line);
  }

  /** Half of the recoveries lose their command and its node once, soon after the confirmation. */
  @Override
  public void requireConsent() {
    if (interrupts) {
      interrupts = false;
      var process = SimulatedProcess.current();
      long nanos = fault.random.nextLong(50_000_000L << fault.random.nextInt(7));
      process.spawnAfter(nanos, () -> Runtime.getRuntime().halt(1));
    }
  }

  private static void requireFenced(Injection fault, SimulatedNode lost) {
    lost.start();
    // The wait ends as soon as the node serves or refuses to.
    Time.poll(
        FENCED_WITHIN,
        () -> lost.serves() ? List.of() : Objections.toFence(false, lost.lastRefusal()));
    Violation.unlessEmpty(
        "a lost node is fenced", Objections.toFence(lost.serves(), lost.lastRefusal()));
    fault.hold(lost);
    lost.kill();
  }

  private static void joinWithOldShards(SimulatedNode node) throws IOException {
    for (var part : Folders.list(node.host().devices().getFirst().folder())) {
      if (!part.endsWith("chunks")) {
        Folders.delete(part);
      }
    }
    node.startAsNewNode();
  }
}
