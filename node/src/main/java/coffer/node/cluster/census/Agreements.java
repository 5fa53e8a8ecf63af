package coffer.node.cluster.census;

import coffer.kms.stage.Reason;
import coffer.node.peer.Member;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the nodes of a group have said of their shares, for one count. Blocks; for one thread. */
final class Agreements {
  private static final Logger LOG = LoggerFactory.getLogger(Agreements.class);

  /** A partition with a write under way differs for a moment, so it is asked for again. */
  private static final int ROUNDS = 4;

  private final Scope scope;
  private final CensusTaker.Duty duty;
  private final List<Member> targets;
  private final boolean enoughTargets;
  private final Map<Member, Agreement> byNode = new HashMap<>();

  Agreements(Scope scope, CensusTaker.Duty duty) {
    this.scope = scope;
    this.duty = duty;
    // Every plan ranks all nodes that take copies.
    var plan = Placement.plan(scope, "", duty.members());
    targets = Stream.concat(plan.targets().stream(), plan.spares().stream()).toList();
    enoughTargets = Placement.enoughTargets(scope, duty.members());
  }

  /**
   * Asks the nodes that answer.
   *
   * @param digests of the group's blobs, as they are now
   * @return the partitions whose blobs must be looked at one by one
   */
  List<Integer> gather(NodeCopies nodes, Supplier<List<Digest>> digests)
      throws InterruptedException {
    var first = digests.get();
    var filled = IntStream.range(0, first.size()).filter(at -> first.get(at).count() > 0).boxed();
    var partitions = filled.toList();
    var asked =
        scope.among(duty.members()).stream()
            .filter(node -> !duty.basis().silent().contains(node.nodeId()))
            .toList();
    for (int round = 0; round < ROUNDS && !partitions.isEmpty() && !asked.isEmpty(); round++) {
      var question = new ShareQuestion(scope, duty.basis().members(), digests.get(), round == 0);
      var before = new HashMap<Member, Long>();
      asked.forEach(node -> before.put(node, open(node, partitions)));
      ask(nodes, asked, question);
      asked =
          asked.stream()
              .filter(
                  node -> {
                    long open = open(node, partitions);
                    return open > 0 && open < before.getOrDefault(node, 0L);
                  })
              .toList();
    }
    return partitions.stream().filter(partition -> !isSettled(partition)).toList();
  }

  private long open(Member node, List<Integer> partitions) {
    return partitions.stream().filter(partition -> !of(node).covers(partition)).count();
  }

  private void ask(NodeCopies nodes, List<Member> asked, ShareQuestion question)
      throws InterruptedException {
    var answers = new HashMap<Member, CompletableFuture<Agreement>>();
    asked.forEach(node -> answers.put(node, nodes.agreement(node, question).toCompletableFuture()));
    for (var answer : answers.entrySet()) {
      try {
        byNode.merge(answer.getKey(), answer.getValue().get(), Agreement::or);
      } catch (ExecutionException failed) {
        LOG.debug(
            "node {} is asked for each blob: {}", answer.getKey().nodeId(), Reason.of(failed));
      }
    }
  }

  Agreement of(Member node) {
    return byNode.getOrDefault(node, Agreement.NONE);
  }

  /** Whether all blobs of the partition have their copies, apart from the {@link #exceptions}. */
  private boolean isSettled(int partition) {
    return enoughTargets && targets.stream().allMatch(node -> of(node).covers(partition));
  }

  /** The blobs that any node has named, of this group or not. */
  Stream<String> exceptions() {
    return targets.stream().flatMap(node -> of(node).exceptions().stream()).distinct();
  }
}
