package coffer.lab.gateway;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** One request of a client, from its head to the record of what became of it. */
final class Exchange {
  private static final long HOLD_STEP_NANOS = 20_000_000;

  private final Wire client;
  private final boolean tunneled;
  private final MessageHead request;
  private final S3Call call;
  private final Interference interference;
  private final Outcome outcome;
  private final Instant begin;
  private final long beginNanos = System.nanoTime();
  private volatile Optional<Forwarding> forwarding = Optional.empty();

  /**
   * @param zone of the endpoint; empty for the endpoint of all zones
   */
  Exchange(
      Wire client,
      Optional<Tunnel> tunnel,
      MessageHead request,
      S3Call call,
      String zone,
      Interference interference,
      Instant begin) {
    this.client = client;
    this.tunneled = tunnel.isPresent();
    this.request = tunnel.map(one -> one.forwarded(request)).orElse(request);
    this.call = call;
    this.interference = interference;
    this.outcome = new Outcome(zone);
    this.begin = begin;
  }

  /**
   * Serves the request.
   *
   * @param nodes to try, the best first
   * @return whether the client may send its next request on the same connection
   */
  boolean run(List<Node> nodes) throws IOException {
    Throttle.Pause.nanos(interference.delay().toNanos());
    if (interference.decisive().isEmpty()) {
      return forward(nodes);
    }
    var rule = interference.decisive().get();
    return switch (rule.effect()) {
      case Effect.Answer(var error) -> answer(error);
      case Effect.Throttled throttled -> answer(ServiceError.SLOW_DOWN);
      case Effect.SessionsEnd ended -> answer(ServiceError.ACCESS_DENIED);
      case Effect.NoAnswer(var atMost) -> hold(rule, atMost) ? forward(nodes) : lose();
      case Effect.ResetBeforeAnswer reset -> forward(nodes);
      case Effect.ResetInBody reset -> forward(nodes);
      case Effect.Latency delayed -> forward(nodes);
      case Effect.Bandwidth limited -> forward(nodes);
      case Effect.Loss lossy -> forward(nodes);
    };
  }

  private boolean answer(ServiceError ofS3) throws IOException {
    var id = "%016X".formatted(AppliedRule.mix(beginNanos));
    var error = Service.of(request).response(ofS3, request, id);
    interference.touched();
    outcome.status = error.status();
    outcome.error = error.code();
    boolean bodyWaits = request.waitsForContinue();
    // The status 200 follows only a whole request.
    if (bodyWaits && error.status() == 200) {
      client.write(MessageHead.proceed());
      bodyWaits = false;
    }
    if (!bodyWaits) {
      BodyRelay.discard(client, Framing.ofRequest(request));
    }
    boolean closes = bodyWaits || request.closes();
    client.write(error.bytes(request.word(0), closes, begin));
    return !closes;
  }

  /** Keeps the client waiting. Returns whether the fault ended before anything was lost. */
  private boolean hold(AppliedRule rule, Duration atMost) {
    interference.touched();
    boolean whole = true;
    while (!rule.ended() && System.nanoTime() - beginNanos < atMost.toNanos()) {
      if (client.isFull()) {
        // The client's end is noticed only by reading on.
        client.drop();
        whole = false;
      }
      if (client.isClosedByPeer()) {
        outcome.error = RequestRecord.CLIENT_CLOSED;
        return false;
      }
      Throttle.Pause.nanos(HOLD_STEP_NANOS);
    }
    return whole && rule.ended();
  }

  private boolean lose() {
    if (outcome.error.isEmpty()) {
      outcome.error = RequestRecord.NO_ANSWER;
    }
    client.reset();
    return false;
  }

  private boolean forward(List<Node> nodes) {
    for (var node : nodes) {
      Wire wire;
      try {
        wire = node.connect(tunneled);
      } catch (IOException refused) {
        continue;
      }
      outcome.zone = node.zone();
      var passing = new Forwarding(client, wire, request, call, interference, outcome);
      forwarding = Optional.of(passing);
      boolean lasting = passing.run();
      if (lasting) {
        node.keep(wire, tunneled);
      } else {
        wire.close();
      }
      return lasting;
    }
    outcome.error = RequestRecord.RESET;
    client.reset();
    return false;
  }

  /** Ends the wait for an answer if the client has given up meanwhile. */
  void endIfClientLeft() {
    forwarding.ifPresent(Forwarding::endIfClientLeft);
  }

  /** Whether its client has got an error, or is about to; for any thread. */
  boolean isFailing() {
    return outcome.status >= 400 || !outcome.error.isEmpty();
  }

  /** Returns what this attempt has changed, without regard to earlier ones. */
  Execution execution() {
    boolean changes =
        List.of("PUT", "POST", "DELETE").contains(request.word(0)) && !call.bucket().isEmpty();
    return changes ? outcome.execution() : Execution.NONE;
  }

  RequestRecord completed(Attempts.Attempt attempt) {
    return new RequestRecord(
        begin,
        Duration.ofNanos(System.nanoTime() - beginNanos),
        outcome.zone,
        call,
        attempt.invocation(),
        attempt.number(),
        attempt.max(),
        outcome.status,
        outcome.error,
        outcome.etag,
        outcome.sent,
        outcome.received,
        interference.faults(),
        request.header("user-agent", ""),
        outcome.change,
        CustomerKey.of(request));
  }
}
