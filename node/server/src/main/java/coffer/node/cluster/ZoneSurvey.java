package coffer.node.cluster;

import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the other nodes of the zone which Pekko cluster they are in, at the port between nodes. */
record ZoneSurvey(Members members, PeerCalls calls) {
  static final String PATH = "/zone";

  private static final Logger LOG = LoggerFactory.getLogger(ZoneSurvey.class);
  private static final Duration CALL_TIMEOUT = Duration.ofMillis(800);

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
    return ask(others, CALL_TIMEOUT);
  }

  /** As {@link #ask(List)}, for a round of the bootstrap, on which no request waits. Blocks. */
  List<ZoneAnswer> round(List<Member> others) {
    return ask(others, ROUND_TIMEOUT).join();
  }

  private CompletableFuture<List<ZoneAnswer>> ask(List<Member> others, Duration timeout) {
    var asked = others.stream().map(other -> ask(other, timeout)).toList();
    return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> asked.stream().flatMap(answer -> answer.join().stream()).toList());
  }

  private CompletableFuture<Optional<ZoneAnswer>> ask(Member other, Duration timeout) {
    return calls
        .call(other, PATH, new byte[0], timeout)
        .handle((body, _) -> decoded(other, body))
        .toCompletableFuture();
  }

  private static Optional<ZoneAnswer> decoded(Member other, byte @Nullable [] body) {
    if (body == null) {
      LOG.debug("node {} did not answer", other.nodeId());
      return Optional.empty();
    }
    try {
      return Optional.of(ZoneAnswer.decode(body))
          .filter(answer -> answer.nodeId().equals(other.nodeId()));
    } catch (IOException unreadable) {
      LOG.debug("cannot read the answer of node {}", other.nodeId());
      return Optional.empty();
    }
  }
}
