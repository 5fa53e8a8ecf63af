package coffer.node.cluster.discovery;

import coffer.node.cluster.status.StatusPage;
import coffer.node.peer.AddressBook;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.Roster;
import coffer.node.peer.UnauthenticatedCall;
import coffer.node.peer.tls.NodeTls;
import coffer.stage.StageFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Both sides of a {@link Greeting}. A node's address changes in the book only if the node does not
 * answer at the present one, so a clone displaces nobody. All methods but the handler block.
 */
public final class Greetings implements PeerHandler {
  /** A call without a body only asks who runs there. */
  public static final String PATH = "/greet";

  private static final Logger LOG = LoggerFactory.getLogger(Greetings.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Shorter, since the answer to a greeting may wait for it. */
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(4);

  /** Half a minute, for a node that is paused or overloaded. */
  private static final int PROBES_MAX = 8;

  private static final byte[] NOTHING = {};

  private final Member self;
  private final String run = UUID.randomUUID().toString();
  private final AddressBook book;
  private final PeerCalls calls;
  private final NodeTls tls;

  public Greetings(Member self, AddressBook book, PeerCalls calls, NodeTls tls) {
    this.self = self;
    this.book = book;
    this.calls = calls;
    this.tls = tls;
  }

  @Override
  public CompletionStage<Answer> handle(Call call) {
    return CompletableFuture.supplyAsync(() -> answer(call), Thread::startVirtualThread);
  }

  private Answer answer(Call call) {
    if (call.body().length == 0) {
      return new Answer.Whole(own());
    }
    var caller = receive(call.body());
    if (!caller.self().nodeId().equals(call.caller().node())) {
      return new Answer.Refused(400, "a node may only greet in its own name");
    }
    var before = book.byId(caller.self().nodeId()).filter(at -> !at.sharesAddress(caller.self()));
    var twin = before.filter(at -> isSelf(at) || runsBeside(at, caller.run()));
    if (twin.isPresent()) {
      LOG.warn(
          "refused a clone of node {} at {}", StatusPage.place(twin.get()), address(caller.self()));
    } else if (before.isPresent()) {
      moved(caller.self());
    }
    return new Answer.Whole(
        new Greeting(self, run, book.members(), twin.orElse(null), roster()).encode());
  }

  private byte[] own() {
    return new Greeting(self, run, List.of(), null, roster()).encode();
  }

  private @Nullable Roster roster() {
    return book.rosters().own().orElse(null);
  }

  /** A roster without this node is ignored: it is older than its join, or the node will be told. */
  private Greeting receive(byte[] body) {
    var greeting = Greeting.decode(body);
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
    LOG.info("node {} is at {} now", StatusPage.place(member), address(member));
    book.found(member);
  }

  /** Empty if the node is not there, or refuses the call. */
  Optional<Greeting> greet(Member other) {
    try {
      return Optional.of(
          receive(calls.call(other, PATH, own(), TIMEOUT).toCompletableFuture().join()));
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
    return receive(
        UnauthenticatedCall.post(tls.context(), host, port, PATH, own(), (int) TIMEOUT.toMillis()));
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
      var answer = calls.call(member, PATH, NOTHING, PROBE_TIMEOUT).toCompletableFuture().join();
      return !receive(answer).run().equals(knownRun);
    } catch (CompletionException failed) {
      // A node that is starting refuses the call, but its certificate has shown that it is there.
      return StageFailure.cause(failed) instanceof PeerException why
          && why.kind() == PeerException.Kind.REFUSED;
    }
  }

  static String address(Member member) {
    return member.host() + ":" + member.port();
  }
}
