package coffer.node.peer.partition.remote;

import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.partition.remote.ListRoutes.Request;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.GroupDirectory.Group;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.route.PeerRoute;
import coffer.stage.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/**
 * The choice of the replica that answers for a group, and the calls to it. A replica is asked only
 * after it has passed a barrier. Safe for use by several threads.
 */
final class ReplicaCalls {

  /** How long a group counts as silent after none of its replicas has answered. */
  static final Duration PAUSE = Duration.ofSeconds(15);

  private final Group group;
  private final Purpose purpose;
  private final ClusterView view;
  private final PeerCalls calls;
  private final InstantSource steady;

  /** The replica that has passed the latest barrier, until it fails to answer. */
  private volatile Optional<Current> current = Optional.empty();

  private volatile Instant silentUntil = Instant.MIN;

  /** The ID of the node that has last failed to answer, which is asked last from then on. */
  private volatile String failing = "";

  private record Current(Member node, long ticket) {}

  ReplicaCalls(
      Group group, Purpose purpose, ClusterView view, PeerCalls calls, InstantSource steady) {
    this.group = group;
    this.purpose = purpose;
    this.view = view;
    this.calls = calls;
    this.steady = steady;
  }

  /**
   * Whether enough replicas are within reach, and the group has not just failed to answer. Never
   * blocks.
   */
  boolean mayAnswer() {
    long reachable = holders().stream().filter(calls::reachable).count();
    return reachable > 0
        && (purpose == Purpose.REPAIR || reachable == group.holders().size())
        && !steady.instant().isBefore(silentUntil);
  }

  /** Makes later answers include every write that was acknowledged before. Blocks. */
  void barrier() {
    var _ = pausingOnFailure(() -> renew(new HashSet<>()));
  }

  /**
   * Asks a question. For the repair, another replica takes over if one fails. Blocks.
   *
   * @throws IllegalStateException if there is no answer, or it is malformed
   */
  <Q, A> A ask(PeerRoute<Request<Q>, A> route, Q question) {
    return pausingOnFailure(() -> askInTurn(route, question));
  }

  private <Q, A> A askInTurn(PeerRoute<Request<Q>, A> route, Q question) {
    var tried = new HashSet<String>();
    for (int attempt = 0; ; attempt++) {
      var asked = current.orElseGet(() -> renew(tried));
      try {
        return await(
            asked.node(), route.ask(calls, asked.node(), request(asked.ticket(), question)));
      } catch (IllegalStateException unanswered) {
        // If another thread has just chosen a replica, this costs no more than a barrier.
        current = Optional.empty();
        failing = asked.node().nodeId();
        // The first replica may only have restarted, so it may pass a barrier again.
        if (attempt > 0) {
          tried.add(asked.node().nodeId());
        }
        if (purpose == Purpose.SWEEP
            || attempt == group.holders().size()
            || Thread.currentThread().isInterrupted()) {
          throw unanswered;
        }
      }
    }
  }

  private <T> T pausingOnFailure(Supplier<T> work) {
    try {
      var result = work.get();
      silentUntil = Instant.MIN;
      return result;
    } catch (IllegalStateException unanswered) {
      silentUntil = steady.instant().plus(PAUSE);
      throw unanswered;
    }
  }

  /**
   * Has a replica pass a barrier. Only one barrier runs at a time, or a slow one could replace one
   * that began later.
   *
   * @param excluded the IDs of the nodes that are not to be chosen
   */
  private synchronized Current renew(Set<String> excluded) {
    var passed =
        switch (purpose) {
          case REPAIR -> firstToPass(excluded);
          case SWEEP -> allPass();
        };
    current = Optional.of(passed);
    return passed;
  }

  private Current firstToPass(Set<String> excluded) {
    var failure = new IllegalStateException("no replica of " + group.name() + " is within reach");
    for (var node : holders()) {
      if (!excluded.contains(node.nodeId()) && calls.reachable(node)) {
        try {
          var ticket = ListRoutes.BARRIER.ask(calls, node, request(0, Nothing.NOTHING));
          return new Current(node, await(node, ticket));
        } catch (IllegalStateException unanswered) {
          failing = node.nodeId();
          failure = unanswered;
        }
      }
    }
    throw failure;
  }

  private Current allPass() {
    // A barrier that fails must leave no earlier one in force.
    current = Optional.empty();
    var nodes = holders();
    if (nodes.isEmpty() || nodes.size() < group.holders().size()) {
      throw new IllegalStateException("a replica of " + group.name() + " is on no known node");
    }
    var first = nodes.getFirst();
    var replies =
        await(first, ListRoutes.BARRIER.askAll(calls, nodes, request(0, Nothing.NOTHING)));
    var failures = replies.failures();
    if (!failures.isEmpty()) {
      throw noAnswer(failures.getFirst().node(), failures.getFirst().failure());
    }
    return new Current(first, replies.values().getFirst());
  }

  /** The nodes with a replica, in an order that spreads the callers over them. */
  private List<Member> holders() {
    var nodes = new ArrayList<>(view.all().stream().filter(group::isHeldBy).toList());
    Collections.rotate(nodes, view.self().nodeId().hashCode());
    var last = failing;
    nodes.sort(Comparator.comparing(node -> node.nodeId().equals(last)));
    return nodes;
  }

  private <Q> Request<Q> request(long ticket, Q question) {
    return new Request<>(group.name(), purpose, ticket, question);
  }

  private <T> T await(Member node, CompletableFuture<T> reply) {
    try {
      return reply.get();
    } catch (ExecutionException failed) {
      throw noAnswer(node, failed);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while asking for a list of blobs", stopping);
    }
  }

  private IllegalStateException noAnswer(Member node, Throwable failure) {
    return new IllegalStateException(
        "node %s gives no answer about the blobs of %s: %s"
            .formatted(node.nodeId(), group.name(), Reason.of(failure)),
        failure);
  }
}
