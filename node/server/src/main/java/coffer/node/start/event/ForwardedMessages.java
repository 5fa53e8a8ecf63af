package coffer.node.start.event;

import coffer.kms.ring.RowCodec;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerHandler;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.event.queue.Messages;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The messages of queues on a node of a cluster: it sends each call to the region's leader, and
 * answers those of others while it leads. Calls are repeated through an election; the messages of a
 * lost answer come back when their time is over.
 */
final class ForwardedMessages implements Messages, PeerHandler {
  static final String PATH = "/queues/";

  private static final Duration DEADLINE = Duration.ofSeconds(10);
  private static final Duration ATTEMPT = Duration.ofSeconds(3);

  /** A purge takes a log entry for each thousand messages. */
  private static final Duration PURGE_ATTEMPT = Duration.ofSeconds(60);

  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final Executor THREADS = task -> Thread.ofVirtual().name("coffer-sqs").start(task);

  // Questions and answers, which nodes exchange as JSON. The names of their fields never change.
  record Receive(String queue, int limit, int hiddenSeconds) {}

  record Extend(String queue, List<Extension> extensions) {}

  record Delete(String queue, List<Long> sequences) {}

  record About(String queue) {}

  record Outcomes(List<Extended> outcomes) {}

  /** One method of {@link Messages}, under its path. */
  private record Method<Q, A>(
      String path, RowCodec<Q> question, RowCodec<A> answer, BiFunction<Messages, Q, A> body) {
    Method(String path, Class<Q> question, Class<A> answer, BiFunction<Messages, Q, A> body) {
      this(path, new RowCodec<>(question), new RowCodec<>(answer), body);
    }

    byte[] serve(Messages own, byte[] asked) {
      return answer.encode(body.apply(own, question.decode(asked)));
    }
  }

  private static final Method<Receive, Received> RECEIVE =
      new Method<>(
          "receive",
          Receive.class,
          Received.class,
          (own, asked) -> own.receive(asked.queue(), asked.limit(), asked.hiddenSeconds()));
  private static final Method<Extend, Outcomes> EXTEND =
      new Method<>(
          "extend",
          Extend.class,
          Outcomes.class,
          (own, asked) -> new Outcomes(own.extend(asked.queue(), asked.extensions())));
  private static final Method<Delete, Boolean> DELETE =
      new Method<>(
          "delete",
          Delete.class,
          Boolean.class,
          (own, asked) -> done(() -> own.delete(asked.queue(), asked.sequences())));
  private static final Method<About, Boolean> PURGE =
      new Method<>(
          "purge",
          About.class,
          Boolean.class,
          (own, asked) -> done(() -> own.purge(asked.queue())));
  private static final Method<About, Counts> COUNT =
      new Method<>("count", About.class, Counts.class, (own, asked) -> own.count(asked.queue()));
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
    return atLeader(RECEIVE, new Receive(queue, limit, hiddenSeconds), ATTEMPT);
  }

  @Override
  public List<Extended> extend(String queue, List<Extension> extensions) {
    return atLeader(EXTEND, new Extend(queue, extensions), ATTEMPT).outcomes();
  }

  @Override
  public void delete(String queue, List<Long> sequences) {
    atLeader(DELETE, new Delete(queue, sequences), ATTEMPT);
  }

  @Override
  public void purge(String queue) {
    atLeader(PURGE, new About(queue), PURGE_ATTEMPT);
  }

  @Override
  public Counts count(String queue) {
    return atLeader(COUNT, new About(queue), ATTEMPT);
  }

  private <Q, A> A atLeader(Method<Q, A> method, Q question, Duration attempt) {
    long deadline = System.nanoTime() + DEADLINE.toNanos();
    do {
      if (leads.getAsBoolean()) {
        return method.body().apply(own, question);
      }
      var body = method.question().encode(question);
      var answer = leader.get().flatMap(to -> ask(to, method.path(), body, attempt));
      if (answer.isPresent()) {
        return method.answer().decode(answer.get());
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    } while (System.nanoTime() - deadline < 0);
    throw new StoreException(Failure.UNAVAILABLE);
  }

  /** Empty if the node has not answered, or has refused. */
  private Optional<byte[]> ask(Member to, String path, byte[] body, Duration timeout) {
    try {
      return Optional.of(calls.call(to, PATH + path, body, timeout).toCompletableFuture().join());
    } catch (CompletionException failed) {
      if (StageFailure.cause(failed) instanceof PeerException) {
        return Optional.empty();
      }
      throw failed;
    }
  }

  @Override
  public CompletionStage<Answer> handle(Call call) {
    var method = METHODS.stream().filter(each -> each.path().equals(call.path())).findFirst();
    if (method.isEmpty()) {
      return CompletableFuture.completedFuture(new Answer.Refused(404, "no such call"));
    }
    if (!leads.getAsBoolean()) {
      return CompletableFuture.completedFuture(new Answer.Refused(421, "this node does not lead"));
    }
    return CompletableFuture.supplyAsync(() -> serve(method.get(), call), THREADS);
  }

  /** An index that is busy, or shuts down, is no fault of the call; the other node repeats it. */
  private Answer serve(Method<?, ?> method, Call call) {
    try {
      return new Answer.Whole(method.serve(own, call.body()));
    } catch (CompletionException failed) {
      if (StageFailure.cause(failed) instanceof StoreException) {
        return new Answer.Refused(429, "the index does not answer");
      }
      throw failed;
    }
  }
}
