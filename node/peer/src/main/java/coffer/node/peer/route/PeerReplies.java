package coffer.node.peer.route;

import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.stage.Reason;
import coffer.stage.StageFailure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The outcomes of a call to several nodes, in the order in which these were given. */
public record PeerReplies<A>(List<PeerReply<A>> all) {

  /** Starts a call to each node. The result waits for all of them, and never fails. */
  static <A> CompletableFuture<PeerReplies<A>> gather(
      List<Member> nodes, Function<Member, CompletableFuture<A>> call) {
    var asked = nodes.stream().map(node -> outcome(node, call.apply(node))).toList();
    return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
        .thenApply(
            _ -> new PeerReplies<>(asked.stream().map(CompletableFuture::resultNow).toList()));
  }

  private static <A> CompletableFuture<PeerReply<A>> outcome(
      Member node, CompletableFuture<A> call) {
    return call.<PeerReply<A>>thenApply(value -> new PeerReply.Answered<>(node, value))
        .exceptionally(
            failure ->
                new PeerReply.Failed<>(
                    node,
                    StageFailure.cause(failure) instanceof PeerException known
                        ? known
                        : new PeerException.Unanswered(Reason.of(failure))));
  }

  /** The replies of the nodes that have answered, by node id, in the same order. */
  public SequencedMap<String, A> byNodeId() {
    var values = new LinkedHashMap<String, A>();
    for (var reply : all) {
      if (reply instanceof PeerReply.Answered<A>(var node, var value)) {
        values.put(node.nodeId(), value);
      }
    }
    return values;
  }

  /** The replies of the nodes that have answered. */
  public List<A> values() {
    return List.copyOf(byNodeId().values());
  }

  /** The nodes without a usable reply. */
  public List<PeerReply.Failed<A>> failures() {
    var failures = new ArrayList<PeerReply.Failed<A>>();
    for (var reply : all) {
      if (reply instanceof PeerReply.Failed<A> failed) {
        failures.add(failed);
      }
    }
    return failures;
  }

  /** One result for each node. */
  public <R> List<R> map(
      BiFunction<Member, A, R> answered, BiFunction<Member, PeerException, R> failed) {
    return all.stream()
        .map(
            reply ->
                switch (reply) {
                  case PeerReply.Answered<A>(var node, var value) -> answered.apply(node, value);
                  case PeerReply.Failed<A>(var node, var failure) -> failed.apply(node, failure);
                })
        .toList();
  }
}
