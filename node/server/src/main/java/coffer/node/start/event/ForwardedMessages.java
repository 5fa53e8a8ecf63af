package coffer.node.start.event;

import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.PeerRoute;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.event.queue.Messages;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The messages of queues on a node of a cluster: it sends each call to the region's leader, and
 * answers those of others while it leads. Calls are repeated through an election; the messages of a
 * lost answer come back when their time is over.
 */
final class ForwardedMessages implements Messages {

  private static final Duration DEADLINE = Duration.ofSeconds(10);
  private static final Duration ATTEMPT = Duration.ofSeconds(3);

  /** A purge takes a log entry for each thousand messages. */
  private static final Duration PURGE_ATTEMPT = Duration.ofSeconds(60);

  private static final Duration PAUSE = Duration.ofMillis(100);

  // Questions and answers, which nodes exchange as JSON. The names of their fields never change.
  record Receive(String queue, int limit, int hiddenSeconds) {}

  record Extend(String queue, List<Extension> extensions) {}

  record Delete(String queue, List<Long> sequences) {}

  record About(String queue) {}

  record Outcomes(List<Extended> outcomes) {}

  /** One method of {@link Messages}, with its route. */
  private record Method<Q, A>(PeerRoute<Q, A> route, BiFunction<Messages, Q, A> body) {
    Method(PeerPath path, Class<Q> question, Class<A> answer, BiFunction<Messages, Q, A> body) {
      this(new PeerRoute<>(path, BodyCodec.row(question), BodyCodec.row(answer), ATTEMPT), body);
    }

    Method<Q, A> within(Duration timeout) {
      return new Method<>(route.within(timeout), body);
    }
  }

  private static final Method<Receive, Received> RECEIVE =
      new Method<>(
          PeerPath.RECEIVE_MESSAGES,
          Receive.class,
          Received.class,
          (own, asked) -> own.receive(asked.queue(), asked.limit(), asked.hiddenSeconds()));
  private static final Method<Extend, Outcomes> EXTEND =
      new Method<>(
          PeerPath.EXTEND_MESSAGES,
          Extend.class,
          Outcomes.class,
          (own, asked) -> new Outcomes(own.extend(asked.queue(), asked.extensions())));
  private static final Method<Delete, Boolean> DELETE =
      new Method<>(
          PeerPath.DELETE_MESSAGES,
          Delete.class,
          Boolean.class,
          (own, asked) -> done(() -> own.delete(asked.queue(), asked.sequences())));
  private static final Method<About, Boolean> PURGE =
      new Method<>(
              PeerPath.PURGE_QUEUE,
              About.class,
              Boolean.class,
              (own, asked) -> done(() -> own.purge(asked.queue())))
          .within(PURGE_ATTEMPT);
  private static final Method<About, Counts> COUNT =
      new Method<>(
          PeerPath.COUNT_MESSAGES,
          About.class,
          Counts.class,
          (own, asked) -> own.count(asked.queue()));
  private static final List<Method<?, ?>> METHODS = List.of(RECEIVE, EXTEND, DELETE, PURGE, COUNT);

  private final Messages own;
  private final BooleanSupplier leads;
  private final Supplier<Optional<Member>> leader;
  private final PeerCalls calls;

  /**
   * @param leader another node that leads, as far as this one knows
   */
  ForwardedMessages(
      Messages own, BooleanSupplier leads, Supplier<Optional<Member>> leader, PeerCalls calls) {
    this.own = own;
    this.leads = leads;
    this.leader = leader;
    this.calls = calls;
  }

  private static boolean done(Runnable work) {
    work.run();
    return true;
  }

  @Override
  public Received receive(String queue, int limit, int hiddenSeconds) {
    return atLeader(RECEIVE, new Receive(queue, limit, hiddenSeconds));
  }

  @Override
  public List<Extended> extend(String queue, List<Extension> extensions) {
    return atLeader(EXTEND, new Extend(queue, extensions)).outcomes();
  }

  @Override
  public void delete(String queue, List<Long> sequences) {
    atLeader(DELETE, new Delete(queue, sequences));
  }

  @Override
  public void purge(String queue) {
    atLeader(PURGE, new About(queue));
  }

  @Override
  public Counts count(String queue) {
    return atLeader(COUNT, new About(queue));
  }

  private <Q, A> A atLeader(Method<Q, A> method, Q question) {
    long deadline = System.nanoTime() + DEADLINE.toNanos();
    do {
      if (leads.getAsBoolean()) {
        return method.body().apply(own, question);
      }
      var answer = leader.get().flatMap(to -> ask(to, method.route(), question));
      if (answer.isPresent()) {
        return answer.get();
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    } while (System.nanoTime() - deadline < 0);
    throw new StoreException(Failure.UNAVAILABLE);
  }

  /** Empty if the call is worth repeating, as one whose reply cannot be read is not. */
  private <Q, A> Optional<A> ask(Member to, PeerRoute<Q, A> route, Q question) {
    try {
      return Optional.of(route.ask(calls, to, question).join());
    } catch (CompletionException failed) {
      if (StageFailure.cause(failed) instanceof PeerException why
          && !(why instanceof PeerException.Unreadable)) {
        return Optional.empty();
      }
      throw failed;
    }
  }

  List<Responder> responders() {
    return METHODS.stream().map(this::responder).toList();
  }

  private <Q, A> Responder responder(Method<Q, A> method) {
    return method.route().answerBlocking((_, question) -> serve(method, question));
  }

  /** An index that is busy, or shuts down, is no fault of the call; the other node repeats it. */
  private <Q, A> A serve(Method<Q, A> method, Q question) {
    if (!leads.getAsBoolean()) {
      throw PeerRefusal.NOT_LEADER.because("this node does not lead");
    }
    try {
      return method.body().apply(own, question);
    } catch (CompletionException failed) {
      if (StageFailure.cause(failed) instanceof StoreException) {
        throw PeerRefusal.BUSY.because("the index does not answer");
      }
      throw failed;
    }
  }
}
