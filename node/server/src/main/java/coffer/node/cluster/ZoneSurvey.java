package coffer.node.cluster;

import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerPath;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.route.PeerRoute;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Asks the other nodes of the zone which Pekko cluster they are in, at the port between nodes. */
record ZoneSurvey(Members members, PeerCalls calls) {
  static final PeerRoute<Nothing, ZoneAnswer> STATE =
      new PeerRoute<>(
          PeerPath.ZONE,
          BodyCodec.EMPTY,
          new BodyCodec<>(ZoneAnswer::encode, ZoneAnswer::decode),
          Duration.ofMillis(800));

  /** A call that times out costs a new handshake, which a starting node can least afford. */
  private static final Duration ROUND_TIMEOUT = Duration.ofSeconds(3);

  List<Member> others() {
    var self = members.self();
    return members.ofZone(self.zone()).stream()
        .filter(member -> !member.nodeId().equals(self.nodeId()))
        .toList();
  }

  /** Completes with the answers that arrive in time. Never fails. */
  CompletableFuture<List<ZoneAnswer>> ask(List<Member> others) {
    return ask(others, STATE);
  }

  /** As {@link #ask(List)}, for a round of the bootstrap, on which no request waits. Blocks. */
  List<ZoneAnswer> round(List<Member> others) {
    return ask(others, STATE.within(ROUND_TIMEOUT)).join();
  }

  private CompletableFuture<List<ZoneAnswer>> ask(
      List<Member> others, PeerRoute<Nothing, ZoneAnswer> route) {
    return route
        .askAll(calls, others, Nothing.NOTHING)
        .thenApply(
            replies ->
                replies.byNodeId().entrySet().stream()
                    .filter(reply -> reply.getValue().nodeId().equals(reply.getKey()))
                    .map(Map.Entry::getValue)
                    .toList());
  }
}
