package coffer.node.cluster.discovery;

import coffer.node.peer.AddressBook;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCaller;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.node.peer.Roster;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.PeerRoute;
import coffer.node.peer.tls.NodeTls;
import coffer.stage.StageFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Both sides of a {@link Greeting}. A node's address changes in the book only if the node does not
 * answer at the present one, so a clone displaces nobody. All methods but the handler block.
 */
public final class Greetings {
  private static final BodyCodec<Greeting> JSON = BodyCodec.json(Greeting.class);

  /** A call without a greeting only asks who runs there. */
  private static final PeerRoute<Optional<Greeting>, Greeting> GREET =
      new PeerRoute<>(
          PeerPath.GREET,
          new BodyCodec<>(
              greeting -> greeting.map(JSON::encode).orElse(new byte[0]),
              body -> body.length == 0 ? Optional.empty() : Optional.of(JSON.decode(body))),
          JSON,
          Duration.ofSeconds(5));

  private static final Logger LOG = LoggerFactory.getLogger(Greetings.class);

  /** Shorter, since the answer to a greeting may wait for it. */
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(4);

  /** Half a minute, for a node that is paused or overloaded. */
  private static final int PROBES_MAX = 8;

  private final Member self;
  private final String run = UUID.randomUUID().toString();
  private final AddressBook book;
  private final PeerCalls calls;
  private final PeerNetwork network;
  private final NodeTls tls;

  public Greetings(
      Member self, AddressBook book, PeerCalls calls, PeerNetwork network, NodeTls tls) {
    this.network = network;
    this.self = self;
    this.book = book;
    this.calls = calls;
    this.tls = tls;
  }

  public Responder responder() {
    return GREET.answerBlocking(
        (from, greeting) -> greeting.map(sent -> answer(from, sent)).orElseGet(this::own));
  }

  private Greeting answer(PeerCaller from, Greeting sent) {
    var caller = receive(sent);
    if (!caller.self().nodeId().equals(from.node())) {
      throw PeerRefusal.MALFORMED.because("a node may only greet in its own name");
    }
    var before = book.byId(caller.self().nodeId()).filter(at -> !at.sharesAddress(caller.self()));
    var twin = before.filter(at -> isSelf(at) || runsBeside(at, caller.run()));
    if (twin.isPresent()) {
      LOG.warn("refused a clone of node {} at {}", twin.get().label(), address(caller.self()));
    } else if (before.isPresent()) {
      moved(caller.self());
    }
    return new Greeting(self, run, book.members(), twin.orElse(null), roster());
  }

  private Greeting own() {
    return new Greeting(self, run, List.of(), null, roster());
  }

  private @Nullable Roster roster() {
    return book.rosters().own().orElse(null);
  }

  /** A roster without this node is ignored: it is older than its join, or the node will be told. */
  private Greeting receive(Greeting greeting) {
    var roster = greeting.roster();
    if (roster != null && roster.lists(self.nodeId())) {
      book.rosters().received(roster);
    }
    return greeting;
  }

  boolean isSelf(Member member) {
    return member.nodeId().equals(self.nodeId());
  }

  private void moved(Member member) {
    LOG.info("node {} is at {} now", member.label(), address(member));
    book.found(member);
  }

  /** Empty if the node is not there, or refuses the call. */
  Optional<Greeting> greet(Member other) {
    try {
      return Optional.of(receive(GREET.ask(calls, other, Optional.of(own())).join()));
    } catch (CompletionException unanswered) {
      return Optional.empty();
    }
  }

  /**
   * Greets whichever node of the cluster is at an address.
   *
   * @throws PeerException if it refuses
   */
  Greeting greet(String host, int port) throws IOException {
    return receive(GREET.askAt(network, tls.context(), host, port, Optional.of(own())));
  }

  /** Greets a node where it is said to be, if it has left the address in the book. */
  Optional<Greeting> follow(Member hint) {
    var answer =
        book.byId(hint.nodeId())
            .filter(at -> !at.sharesAddress(hint) && !runsBeside(at, run))
            .flatMap(_ -> greet(hint));
    answer.ifPresent(_ -> moved(hint));
    return answer;
  }

  /** Whether another process runs as this member at its address. Waits for one that only hangs. */
  public boolean runs(Member member) {
    for (int probe = 0; probe < PROBES_MAX; probe++) {
      long begun = System.nanoTime();
      if (runsBeside(member, run)) {
        return true;
      }
      // Without a listener, or without a machine, a call fails within a second.
      if (System.nanoTime() - begun < PROBE_TIMEOUT.toNanos() * 3 / 4) {
        break;
      }
    }
    return false;
  }

  private boolean runsBeside(Member member, String knownRun) {
    try {
      var answer = GREET.within(PROBE_TIMEOUT).ask(calls, member, Optional.empty()).join();
      return !receive(answer).run().equals(knownRun);
    } catch (CompletionException failed) {
      // A node that is starting refuses the call, but its certificate has shown that it is there.
      var why = StageFailure.cause(failed);
      return why instanceof PeerException.Refused || why instanceof PeerException.Unreadable;
    }
  }

  static String address(Member member) {
    return member.host() + ":" + member.port();
  }
}
