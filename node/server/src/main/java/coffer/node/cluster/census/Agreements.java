package coffer.node.cluster.census;

import coffer.node.peer.Member;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.search.Patience;
import coffer.stage.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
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

  /**
   * A node compares all partitions, however few blobs there are. If that is slow, as on a busy node
   * that has just started, so many blobs are sooner asked for one by one.
   */
  private static final int FEW_BLOBS = 1024;

  private static final Duration FEW_BLOBS_WAIT = Duration.ofSeconds(5);

  private final String group;
  private final Scope scope;
  private final CensusTaker.Duty duty;
  private final Patience patience;
  private final BlobVerdict verdict;
  private final List<Member> answering;
  private final List<Member> hashTargets;
  private final boolean enoughSlots;
  private final Map<Member, Agreement> byNode = new HashMap<>();

  Agreements(String group, Scope scope, CensusTaker.Duty duty, Patience patience) {
    this.patience = patience;
    this.group = group;
    this.scope = scope;
    this.duty = duty;
    verdict = new BlobVerdict(duty.map(), scope);
    answering =
        scope.among(duty.map().members()).stream()
            .filter(node -> !duty.basis().silent().contains(node.nodeId()))
            .toList();
    // Every plan ranks all nodes that take copies.
    var plan = Placement.plan(scope, "", duty.map().placing());
    hashTargets =
        Stream.concat(plan.targets().stream(), plan.spares().stream())
            .flatMap(node -> duty.map().member(node.nodeId()).stream())
            .toList();
    enoughSlots = BlobVerdict.hasEnoughSlots(duty.map(), scope);
  }

  /**
   * Asks the nodes that answer.
   *
   * @param digests of the group's blobs, as they are now
   * @return the partitions that have blobs
   */
  List<Integer> gather(NodeCopies nodes, Supplier<List<Digest>> digests)
      throws InterruptedException {
    var first = digests.get();
    var filled = IntStream.range(0, first.size()).filter(at -> first.get(at).count() > 0).boxed();
    var partitions = filled.toList();
    boolean few = first.stream().mapToLong(Digest::count).sum() <= FEW_BLOBS;
    var waiting = few ? patience.atMost(FEW_BLOBS_WAIT) : patience;
    var asked = answering;
    for (int round = 0; round < ROUNDS && !partitions.isEmpty() && !asked.isEmpty(); round++) {
      var basis = duty.basis();
      var question =
          new ShareQuestion(group, basis.placement(), basis.members(), digests.get(), round == 0);
      var before = new HashMap<Member, Long>();
      asked.forEach(node -> before.put(node, open(node, partitions)));
      ask(nodes, asked, question, waiting);
      if (!waiting.wanted().getAsBoolean()) {
        break;
      }
      asked =
          asked.stream()
              .filter(
                  node -> {
                    long open = open(node, partitions);
                    return open > 0 && open < before.getOrDefault(node, 0L);
                  })
              .toList();
    }
    return partitions;
  }

  private long open(Member node, List<Integer> partitions) {
    return partitions.stream().filter(partition -> !of(node).covers(partition)).count();
  }

  private void ask(NodeCopies nodes, List<Member> asked, ShareQuestion question, Patience waiting)
      throws InterruptedException {
    var answers = new HashMap<Member, CompletableFuture<Agreement>>();
    asked.forEach(node -> answers.put(node, nodes.agreement(node, question).toCompletableFuture()));
    for (var answer : answers.entrySet()) {
      try {
        byNode.merge(answer.getKey(), waiting.await(answer.getValue()), Agreement::or);
      } catch (ExecutionException failed) {
        LOG.debug(
            "node {} is asked for each blob: {}", answer.getKey().nodeId(), Reason.of(failed));
      }
    }
  }

  private Agreement of(Member node) {
    return byNode.getOrDefault(node, Agreement.NONE);
  }

  /**
   * The node's pieces of a blob; empty if it has to be asked.
   *
   * @param slots those that the blob should fill
   */
  Optional<List<Slot>> told(Member node, String blobId, List<Slot> slots) {
    var all =
        switch (of(node).of(blobId)) {
          case UNKNOWN -> Optional.<List<Slot>>empty();
          case SLOTS -> Optional.of(slots);
          case COPIES -> Optional.of(duty.map().copies(scope, blobId));
        };
    return all.map(
        told -> told.stream().filter(slot -> slot.nodeId().equals(node.nodeId())).toList());
  }

  /** Without a layout: whether all blobs of the partition but the exceptions have their copies. */
  boolean isSettledByHash(int partition) {
    return enoughSlots && hashTargets.stream().allMatch(node -> of(node).covers(partition));
  }

  /**
   * Under a layout: what holds for all blobs that are like a specimen, but for the exceptions.
   * Empty if a node that has not told may have more.
   */
  Optional<Holding> ofAllLike(String specimen) {
    var slots = duty.map().slots(scope, specimen);
    var sound = new ArrayList<Slot>();
    boolean allTold = true;
    for (var node : answering) {
      var told = told(node, specimen, slots);
      told.ifPresent(sound::addAll);
      allTold &= told.isPresent();
    }
    var state = verdict.of(specimen, slots, sound, duty.basis().hasGaps());
    return allTold || state == Holding.State.WHOLE
        ? Optional.of(new Holding(slots, sound, List.of(), List.of(), state))
        : Optional.empty();
  }

  /** Stays the same while no node's difference from its share does; empty if one has not told. */
  OptionalLong mark(int partition) {
    long all = 0;
    for (var node : scope.among(duty.map().members())) {
      long mark = of(node).in(partition).mark();
      if (mark == 0 && (answering.contains(node) || BlobVerdict.needs(duty.map(), scope, node))) {
        return OptionalLong.empty();
      }
      all = all * 31 + mark;
    }
    return OptionalLong.of(all);
  }

  /** The blobs that any node has named, of this group or not. */
  Stream<String> exceptions() {
    return answering.stream().flatMap(node -> of(node).exceptions().stream()).distinct();
  }
}
