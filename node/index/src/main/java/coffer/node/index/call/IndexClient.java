package coffer.node.index.call;

import coffer.node.index.call.IndexCodec.MalformedCallException;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerRefusal;
import coffer.stage.Backoff;
import coffer.stage.StageFailure;
import coffer.stage.Timeouts;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client of the index, on any node of a cluster. Calls go to the leader, in process or as
 * {@code /index/<group>} on its node; reads may be answered by the local replica ({@link
 * FollowerReads}). Failed attempts are retried, with short pauses and on other nodes, until the
 * deadline and within a {@link RetryBudget}; a write keeps its {@link CallId}, so that it is
 * applied once.
 */
public final class IndexClient implements IndexCalls {

  static final int CALLS_MAX = 4096;

  private static final Logger LOG = LoggerFactory.getLogger(IndexClient.class);

  /**
   * For a leader that is only busy. Giving up costs its connection, and the next attempt begins
   * behind all others, so none might ever succeed.
   */
  private static final Duration BUSY_ATTEMPT = Duration.ofSeconds(7);

  private static final Duration RECHECK = Duration.ofMillis(250);

  /** For large calls, and for local ones, which only a slow disk delays. */
  private static final Duration LONG_ATTEMPT = Duration.ofSeconds(4);

  /**
   * For a read index shared by several reads: each may wait for two of them, then still ask by
   * itself.
   */
  private static final Duration POSITION_DEADLINE = DEADLINE.dividedBy(4);

  private static final int SMALL_BYTES = 64 << 10;
  private static final Backoff RETRY = new Backoff(Duration.ofMillis(50), Duration.ofMillis(200));

  /** Number of nodes tried without a pause. */
  private static final int ROUND_ATTEMPTS = 3;

  /** A scheduler of delayed tasks. */
  @FunctionalInterface
  public interface Pauses {
    /** Real delays. */
    Pauses REAL =
        (pause, task) ->
            CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS)
                .execute(task);

    void after(Duration pause, Runnable task);
  }

  /**
   * The client's dependencies.
   *
   * @param replicas this node's, by group
   * @param byRaftPeer finds a node by its Raft peer id
   * @param candidates the other nodes that may know a group's leader
   * @param nanoTime a monotonic clock
   */
  public record Parts(
      Map<String, ? extends GroupReplica> replicas,
      PeerCalls calls,
      Function<String, Optional<Member>> byRaftPeer,
      Function<String, List<Member>> candidates,
      Pauses pauses,
      LongSupplier nanoTime) {}

  private final Parts parts;
  private final SecureRandom random = new SecureRandom();
  private final Map<String, Member> leaders = new ConcurrentHashMap<>();
  private final Map<String, FollowerReads> following = new ConcurrentHashMap<>();

  /** By group, the address of the leader that has answered, until a call to it fails. */
  private final Map<String, String> answering = new ConcurrentHashMap<>();

  private final Map<String, RetryBudget> budgets = new ConcurrentHashMap<>();
  private final AtomicInteger waiting = new AtomicInteger();
  private final LongAdder answeredHere = new LongAdder();
  private final LongAdder leftToLeader = new LongAdder();
  private volatile boolean closed;

  /** Sends nothing before the first call. */
  public IndexClient(Parts parts) {
    this.parts = parts;
  }

  @Override
  public CompletionStage<IndexReply> call(String group, IndexCall call, Duration deadline) {
    if (waiting.incrementAndGet() > CALLS_MAX) {
      waiting.decrementAndGet();
      return CompletableFuture.failedFuture(new StoreException(Failure.BUSY));
    }
    var until = parts.nanoTime().getAsLong() + deadline.toNanos();
    var answer =
        switch (call) {
          case IndexCall.Write write -> atLeader(group, write, until);
          case IndexCall.Barrier barrier -> atLeader(group, barrier, until);
          case IndexCall.Read read when deadline.compareTo(DEADLINE) < 0 ->
              // The shared read index may take as long as the default deadline allows.
              atLeader(group, read, until);
          case IndexCall.Read read -> hereOrAtLeader(group, read, until);
        };
    return answer.whenComplete((reply, failure) -> waiting.decrementAndGet());
  }

  private CompletionStage<IndexReply> hereOrAtLeader(
      String group, IndexCall.Read call, long until) {
    var here = parts.replicas().get(group);
    if (here == null || here.leads() || !here.follows()) {
      return atLeader(group, call, until);
    }
    return readFollowing(group, call)
        .thenCompose(
            reply ->
                reply.isPresent()
                    ? CompletableFuture.completedStage(reply.get())
                    : atLeader(group, call, until));
  }

  /** A linearizable read from this node's follower; empty when the leader has to answer. */
  public CompletionStage<Optional<IndexReply>> readFollowing(String group, IndexCall.Read call) {
    var here = parts.replicas().get(group);
    if (closed || here == null || here.leads() || !here.follows()) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    return following
        .computeIfAbsent(group, name -> readsFrom(name, here))
        .read(call)
        .thenApply(
            reply -> {
              (reply.isPresent() ? answeredHere : leftToLeader).increment();
              return reply;
            });
  }

  /** Whether the node is the last one that has answered as the group's leader. */
  public boolean hasAnswered(String group, Member node) {
    return address(node).equals(answering.get(group));
  }

  /** The number of reads of groups that this node follows, by who answered them. */
  public Map<String, Long> followerReads() {
    return Map.of("follower", answeredHere.sum(), "leader", leftToLeader.sum());
  }

  private FollowerReads readsFrom(String group, GroupReplica here) {
    return new FollowerReads(
        here,
        () ->
            atLeader(
                    group,
                    new IndexCall.Barrier(here.voterTerm()),
                    parts.nanoTime().getAsLong() + POSITION_DEADLINE.toNanos())
                .thenApply(reply -> ((IndexReply.Applied) reply).index()),
        parts.nanoTime());
  }

  private CompletionStage<IndexReply> atLeader(String group, IndexCall call, long until) {
    var id =
        switch (call) {
          case IndexCall.Write write -> Optional.of(CallId.random(random));
          case IndexCall.Read read -> Optional.<CallId>empty();
        };
    var pending = new Pending(group, call, id, until);
    pending.attempt();
    return pending.answer;
  }

  /** Refuses new calls at once, and waiting ones at their next attempt. */
  public void close() {
    closed = true;
  }

  /** One call with all its attempts, one at a time. */
  private final class Pending {
    private final String group;
    private final IndexCall call;
    private final Optional<CallId> id;
    private final long deadline;
    private final CompletableFuture<IndexReply> answer = new CompletableFuture<>();
    private final Set<String> asked = new HashSet<>();
    private byte @Nullable [] encoded;
    private int pauses;
    private boolean sent;
    private @Nullable String timedOutAt;

    Pending(String group, IndexCall call, Optional<CallId> id, long deadline) {
      this.group = group;
      this.call = call;
      this.id = id;
      this.deadline = deadline;
    }

    private void attempt() {
      try {
        var left = deadline - parts.nanoTime().getAsLong();
        if (closed || left <= 0) {
          answer.completeExceptionally(new StoreException(Failure.UNAVAILABLE));
          return;
        }
        var here = parts.replicas().get(group);
        if (here != null && here.leads()) {
          here(here, left);
          return;
        }
        var to = target(Optional.ofNullable(here));
        if (to.isEmpty() || !maySend(to.get())) {
          pause();
        } else {
          there(to.get(), left);
        }
      } catch (RuntimeException fault) {
        answer.completeExceptionally(fault);
      }
    }

    /** Going to a new leader that answers is no further load: that call has to be made anyway. */
    private boolean maySend(Member to) {
      var budget = budgets.computeIfAbsent(group, _ -> new RetryBudget(parts.nanoTime()));
      if (!sent) {
        sent = true;
        budget.countFirstAttempt();
        return true;
      }
      var address = address(to);
      return (address.equals(answering.get(group)) && !address.equals(timedOutAt)) || budget.take();
    }

    /** The next node to try: likely leaders first, each node once per round. */
    private Optional<Member> target(Optional<GroupReplica> here) {
      var known =
          Optional.ofNullable(leaders.get(group))
              .or(() -> here.flatMap(GroupReplica::leader).flatMap(parts.byRaftPeer()))
              .filter(leader -> !asked.contains(address(leader)))
              .filter(parts.calls()::reachable);
      if (known.isPresent()) {
        return known;
      }
      var others = new ArrayList<>(parts.candidates().apply(group));
      Collections.rotate(others, -pauses);
      others.removeIf(member -> asked.contains(address(member)));
      return others.stream()
          .filter(parts.calls()::reachable)
          .findFirst()
          .or(() -> others.stream().findFirst());
    }

    private void here(GroupReplica replica, long left) {
      Timeouts.SHARED
          .limit(
              replica.carryOut(call, id).toCompletableFuture().copy(),
              Math.min(left, LONG_ATTEMPT.toNanos()))
          .whenComplete(
              (reply, failure) -> {
                if (failure == null) {
                  answered(reply);
                } else {
                  failedHere(StageFailure.cause(failure));
                }
              });
    }

    private void failedHere(Throwable why) {
      if (why instanceof NotLeadingException || why instanceof TimeoutException) {
        pause();
      } else {
        answer.completeExceptionally(why);
      }
    }

    private void there(Member to, long left) {
      asked.add(address(to));
      var body = encoded;
      if (body == null) {
        try {
          body = IndexCodec.encode(call, id);
        } catch (MalformedCallException tooLong) {
          throw new StoreException(Failure.INVALID_REQUEST, "The request is too large.");
        }
        encoded = body;
      }
      var attempt = body.length > SMALL_BYTES ? LONG_ATTEMPT : IndexRequest.TO_LEADER.timeout();
      var limit = stillLeads(to) ? BUSY_ATTEMPT : attempt;
      var timeout = Duration.ofNanos(Math.min(left, limit.toNanos()));
      var sending =
          IndexRequest.TO_LEADER
              .within(timeout)
              .ask(parts.calls(), to, new IndexRequest(group, body));
      giveUpOnFormerLeader(to, sending, attempt);
      var _ =
          sending.whenComplete(
              (reply, failure) -> {
                try {
                  if (failure == null) {

                    leaders.put(group, to);
                    answering.put(group, address(to));
                    answered(reply);
                  } else {
                    failedThere(to, StageFailure.cause(failure));
                  }
                } catch (RuntimeException fault) {
                  answer.completeExceptionally(fault);
                }
              });
    }

    private void giveUpOnFormerLeader(Member to, CompletableFuture<?> sending, Duration after) {
      Timeouts.SHARED.unless(
          sending,
          after.toNanos(),
          () -> {
            if (stillLeads(to)) {
              giveUpOnFormerLeader(to, sending, RECHECK);
            } else {
              sending.completeExceptionally(new PeerException.Unanswered("no answer in time"));
            }
          });
    }

    /** By this node's replica of the group; without one, by the last answer. */
    private boolean stillLeads(Member node) {
      var here = parts.replicas().get(group);
      return parts.calls().reachable(node)
          && (here == null
              ? hasAnswered(group, node)
              : here.leader().filter(node.raftPeer()::equals).isPresent());
    }

    private void failedThere(Member to, Throwable why) {
      leaders.computeIfPresent(
          group, (name, leader) -> address(leader).equals(address(to)) ? null : leader);
      answering.remove(group, address(to));
      switch (why) {
        case PeerException.Unreached _ -> attemptOrPause();
        case PeerException.Unanswered _ -> {
          timedOutAt = address(to);
          attemptOrPause();
        }
        case PeerException.Refused refused when isFinal(refused.refusal()) -> {
          LOG.error("an index call was refused as {}", refused.refusal());
          answer.completeExceptionally(new StoreException(Failure.INTERNAL));
        }
        case PeerException.Refused refused -> {
          LeaderHint.parse(String.valueOf(refused.getMessage()))
              .filter(hint -> !asked.contains(address(hint)))
              .ifPresent(hint -> leaders.put(group, hint));
          attemptOrPause();
        }
        default -> answer.completeExceptionally(why);
      }
    }

    /** Whether every other attempt would be refused too. */
    private static boolean isFinal(PeerRefusal refusal) {
      return refusal == PeerRefusal.MALFORMED
          || refusal == PeerRefusal.TOO_LARGE
          || refusal == PeerRefusal.FORBIDDEN
          || refusal == PeerRefusal.FENCED;
    }

    private void attemptOrPause() {
      if (asked.size() < ROUND_ATTEMPTS) {
        attempt();
      } else {
        pause();
      }
    }

    private void pause() {
      var pause = RETRY.pause(pauses++);
      // Another node may lead by then.
      asked.clear();
      parts.pauses().after(pause, this::attempt);
    }

    private void answered(IndexReply reply) {
      if (reply instanceof IndexReply.Refused refused) {
        answer.completeExceptionally(refused.exception());
      } else {
        answer.complete(reply);
      }
    }
  }

  private static String address(Member member) {
    return member.host() + ":" + member.port();
  }
}
