package coffer.node.cluster.census;

import coffer.node.cluster.census.NodeCopies.Copy;
import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One search for the copies of a group's blobs. It asks the nodes that should have a blob, and the
 * others only if one of these has none. A node that fails to answer is not asked again. Blocks; for
 * one thread.
 */
public final class Holders {
  /** Limit of the blobs of one question. */
  public static final int BLOBS_MAX = 1024;

  private static final int ATTEMPTS = 3;
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final NodeCopies nodes;
  private final Scope scope;
  private final List<Member> members;
  private final Set<String> silent;
  private final Function<Member, Agreement> agreements;

  /**
   * @param members all nodes of the cluster
   * @param silent ids of the nodes that are known not to answer
   */
  public Holders(NodeCopies nodes, Scope scope, List<Member> members, Collection<String> silent) {
    this(nodes, scope, members, silent, node -> Agreement.NONE);
  }

  /**
   * @param agreements a node is not asked for the blobs that its agreement covers
   */
  Holders(
      NodeCopies nodes,
      Scope scope,
      List<Member> members,
      Collection<String> silent,
      Function<Member, Agreement> agreements) {
    this.agreements = agreements;
    this.nodes = nodes;
    this.scope = scope;
    this.members = scope.among(members);
    this.silent = new HashSet<>(silent);
  }

  /** The nodes, and which of them have not answered so far. */
  public Census.Basis basis() {
    return Census.Basis.of(members, id -> !silent.contains(id));
  }

  /** The copies of each blob, in the same order. */
  public List<Holding> of(List<String> blobIds) throws InterruptedException {
    var found = new ArrayList<Holding>();
    for (int from = 0; from < blobIds.size(); from += BLOBS_MAX) {
      found.addAll(batch(blobIds.subList(from, Math.min(blobIds.size(), from + BLOBS_MAX))));
    }
    return found;
  }

  /** What has been found of one blob. */
  private record Search(
      String blobId, List<Member> targets, List<Member> sound, List<Member> damaged) {}

  private List<Holding> batch(List<String> blobIds) throws InterruptedException {
    var all =
        blobIds.stream()
            .map(
                blobId ->
                    new Search(
                        blobId,
                        Placement.targets(scope, blobId, members),
                        new ArrayList<>(),
                        new ArrayList<>()))
            .toList();
    for (var node : members) {
      learn(node, all.stream().filter(blob -> blob.targets.contains(node)).toList());
    }
    int wanted = Placement.copiesWanted(scope, members);
    var lacking = all.stream().filter(blob -> blob.sound.size() < wanted).toList();
    for (var node : members) {
      learn(node, lacking.stream().filter(blob -> !blob.targets.contains(node)).toList());
    }
    // A copy that moved between the two rounds, from another node to a target, was seen in neither.
    // And an agreement does not know of a blob that was written after it.
    var none = lacking.stream().filter(blob -> blob.sound.isEmpty()).toList();
    for (var node : members) {
      ask(
          node,
          none.stream()
              .filter(
                  blob -> blob.targets.contains(node) || agreements.apply(node).covers(blob.blobId))
              .filter(blob -> !blob.damaged.contains(node))
              .toList());
    }
    boolean unasked = anyUnasked();
    return all.stream()
        .map(blob -> new Holding(blob.targets, wanted, blob.sound, blob.damaged, unasked))
        .toList();
  }

  private void learn(Member node, List<Search> blobs) throws InterruptedException {
    var agreement = agreements.apply(node);
    var open = new ArrayList<Search>();
    for (var blob : blobs) {
      if (!agreement.covers(blob.blobId)) {
        open.add(blob);
      } else if (blob.targets.contains(node)) {
        blob.sound.add(node);
      }
    }
    ask(node, open);
  }

  private void ask(Member node, List<Search> blobs) throws InterruptedException {
    if (blobs.isEmpty()) {
      return;
    }
    var blobIds = blobs.stream().map(Search::blobId).toList();
    var copies = answer(node, () -> nodes.copies(node, blobIds)).orElse(List.of());
    for (int at = 0; at < copies.size(); at++) {
      if (copies.get(at) == Copy.SOUND) {
        blobs.get(at).sound.add(node);
      } else if (copies.get(at) == Copy.DAMAGED) {
        blobs.get(at).damaged.add(node);
      }
    }
  }

  /** Whether a node that may have a copy has not answered. */
  public boolean anyUnasked() {
    return members.stream()
        .anyMatch(node -> node.state() != Member.State.JOINING && silent.contains(node.nodeId()));
  }

  /** As {@link NodeCopies#verify}; empty if the node does not answer. */
  public Optional<Boolean> verify(Member node, String blobId, int chunk)
      throws InterruptedException {
    return answer(node, () -> nodes.verify(node, blobId, chunk));
  }

  /** Has the nodes look at their copies of the blob. */
  public void tell(String blobId, List<Member> doubted) throws InterruptedException {
    for (var node : doubted) {
      answer(node, () -> nodes.doubt(node, scope, blobId));
    }
  }

  private <T> Optional<T> answer(Member node, Supplier<CompletionStage<T>> question)
      throws InterruptedException {
    for (int attempt = 1; !silent.contains(node.nodeId()); attempt++) {
      try {
        return Optional.of(question.get().toCompletableFuture().get());
      } catch (ExecutionException failed) {
        boolean timedOut =
            failed.getCause() instanceof PeerException peer
                && peer.kind() == PeerException.Kind.UNKNOWN;
        if (timedOut || attempt == ATTEMPTS) {
          silent.add(node.nodeId());
        } else {
          Thread.sleep(PAUSE);
        }
      }
    }
    return Optional.empty();
  }
}
