package coffer.node.storage.search;

import coffer.node.peer.Member;
import coffer.node.peer.placement.Slot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One search for the pieces of a page of blobs. Its owner asks the likely nodes first, and widens
 * the search for the blobs that need it.
 *
 * <p>Each round makes one call to each node, and all calls run at once. No node is asked twice
 * about a blob, and a node that has failed to answer is not asked again. Blocks; for one thread.
 *
 * @param <P> what a node says about a piece
 */
public final class PieceSearch<P extends PieceSearch.Reported> {
  /** A piece that a node has reported. */
  public interface Reported {
    Slot slot();
  }

  /** The call that asks a node for its pieces of some blobs. It must not block. */
  @FunctionalInterface
  public interface Question<P> {
    CompletionStage<List<P>> ask(Member node, List<String> blobIds);
  }

  private record Call<P>(Member node, List<String> blobIds, CompletionStage<List<P>> answer) {}

  private final List<Member> nodes;
  private final Question<P> question;
  private final Patience patience;
  private final Set<String> silent;
  private final Map<String, Set<String>> answeredByNode = new HashMap<>();
  private final Map<String, List<P>> foundByBlob = new HashMap<>();

  /**
   * @param silent ids of the nodes that are not to be asked. The search adds those that fail to
   *     answer, so searches that share the set wait for such a node only once
   */
  public PieceSearch(
      List<Member> nodes, Question<P> question, Patience patience, Set<String> silent) {
    this.nodes = nodes;
    this.question = question;
    this.patience = patience;
    this.silent = silent;
  }

  /**
   * Runs one round.
   *
   * @param blobsFor gives the ids of the blobs to ask a node about
   */
  public void ask(Function<Member, Stream<String>> blobsFor) throws InterruptedException {
    var calls = new ArrayList<Call<P>>();
    for (var node : nodes) {
      if (!silent.contains(node.nodeId())) {
        var blobIds = blobsFor.apply(node).filter(id -> !hasAnswered(node, id)).distinct().toList();
        if (!blobIds.isEmpty()) {
          calls.add(new Call<>(node, blobIds, question.ask(node, blobIds)));
        }
      }
    }
    for (var call : calls) {
      try {
        note(call, patience.await(call.answer(), () -> question.ask(call.node(), call.blobIds())));
      } catch (ExecutionException unanswered) {
        silent.add(call.node().nodeId());
      }
    }
  }

  private void note(Call<P> call, List<P> pieces) {
    answeredByNode
        .computeIfAbsent(call.node().nodeId(), _ -> new HashSet<>())
        .addAll(call.blobIds());
    for (var piece : pieces) {
      foundByBlob.computeIfAbsent(piece.slot().piece().blobId(), _ -> new ArrayList<>()).add(piece);
    }
  }

  /** The pieces of a blob that the rounds so far have found, round by round and node by node. */
  public List<P> found(String blobId) {
    return List.copyOf(foundByBlob.getOrDefault(blobId, List.of()));
  }

  /** Whether the node has said which pieces of the blob it has, even if these are none. */
  public boolean hasAnswered(Member node, String blobId) {
    return answeredByNode.getOrDefault(node.nodeId(), Set.of()).contains(blobId);
  }
}
