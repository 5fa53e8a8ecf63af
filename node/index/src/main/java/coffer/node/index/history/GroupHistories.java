package coffer.node.index.history;

import coffer.node.index.database.IndexRows;
import coffer.node.index.log.LogGate;
import coffer.node.index.log.raft.RaftFolder;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.RefusalException;
import coffer.node.peer.Responder;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.PeerRoute;
import coffer.node.peer.route.RequestCodec;
import coffer.stage.StageFailure;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * The comparisons of all replicas of a node with those of other nodes, and its answers to theirs.
 */
public final class GroupHistories implements AutoCloseable {
  private static final PeerRoute<GroupInquiry, Testimony> INQUIRE =
      new PeerRoute<>(
          PeerPath.HISTORY,
          new RequestCodec<>(
              GroupInquiry::group,
              asked -> asked.inquiry().encode(),
              (group, body) -> new GroupInquiry(group, Inquiry.decode(body))),
          new BodyCodec<>(Testimony::encode, Testimony::decode),
          Duration.ofSeconds(2));

  /** The answers while the index is being opened; other nodes wait a little for it. */
  public static final Responder OPENING =
      INQUIRE.answerNow(
          (_, _) -> {
            throw PeerRefusal.OPENING.because("the index is being opened");
          });

  /** The answers of a node that cannot open its index. */
  public static final Responder UNOPENED =
      INQUIRE.answerNow(
          (_, _) -> {
            throw unable();
          });

  private record GroupInquiry(String group, Inquiry inquiry) {}

  private static final Duration PAUSE = Duration.ofMillis(1750);

  /** The pause between the rounds of a replica that is not sound. */
  private static final Duration DOUBTED_PAUSE = Duration.ofMillis(250);

  private final Map<String, GroupHistory> groups = new LinkedHashMap<>();
  private final Workers workers;
  private final List<Worker> watching = new CopyOnWriteArrayList<>();
  private volatile Runnable restart = () -> {};

  /**
   * @param self the Raft peer id of this node
   * @param raft the folder of the logs
   * @param byRaftPeer finds another node
   * @param closing whether a node is about to delete its replica of a group, after which nothing
   *     that is known of that replica holds
   */
  public GroupHistories(
      String self,
      Map<String, IndexRows> rows,
      Path raft,
      PeerCalls calls,
      Function<String, Optional<Member>> byRaftPeer,
      BiPredicate<String, Member> closing,
      Workers workers) {
    this.workers = workers;
    rows.forEach(
        (group, of) ->
            groups.put(
                group,
                new GroupHistory(
                    group,
                    self,
                    of,
                    new Witnessed(new RaftFolder(raft).witnessed(group)),
                    new Remote(group, calls, byRaftPeer, closing, new ConcurrentHashMap<>()),
                    System::nanoTime)));
  }

  /** Only the node at a member's address is asked, so a clone never speaks for the original. */
  private record Remote(
      String group,
      PeerCalls calls,
      Function<String, Optional<Member>> byRaftPeer,
      BiPredicate<String, Member> closing,
      Map<String, Long> absences)
      implements Witnesses {
    @Override
    public boolean has(String peer) {
      return byRaftPeer.apply(peer).filter(node -> !closing.test(group, node)).isPresent();
    }

    @Override
    public boolean answers(String peer) {
      var node = byRaftPeer.apply(peer);

      if (node.isEmpty()) {
        absences.remove(peer);
        return false;
      }
      long last = calls.lastAbsence(node.get());
      return last == Objects.requireNonNullElse(absences.put(peer, last), 0L)
          && calls.reachable(node.get());
    }

    @Override
    public CompletableFuture<Reply> ask(String peer, Inquiry inquiry) {
      var node = byRaftPeer.apply(peer);
      if (node.isEmpty()) {
        return CompletableFuture.completedFuture(Absent.SILENT);
      }
      return INQUIRE
          .ask(calls, node.get(), new GroupInquiry(group, inquiry))
          .<Reply>thenApply(Given::new)
          .exceptionally(Remote::absence);
    }

    private static Reply absence(Throwable failure) {
      return switch (StageFailure.cause(failure)) {
        case PeerException.Refused refused ->
            switch (refused.refusal()) {
              case OPENING -> Absent.STARTING;
              case UNAVAILABLE, STARTING -> Absent.UNABLE;
              case BUSY -> Absent.SLOW;
              default -> Absent.SILENT;
            };
        case PeerException.NotAdmitted _ -> Absent.UNABLE;
        case PeerException.Unanswered _ -> Absent.SLOW;
        default -> Absent.SILENT;
      };
    }
  }

  public LogGate gate(String group) {
    return Objects.requireNonNull(groups.get(group), group);
  }

  /** Sets the restart of the node, for a replica that is outvoted after {@link #start}. */
  public void onOutvoted(Runnable restart) {
    this.restart = restart;
  }

  /**
   * Compares once, and from then on in the background. Blocks.
   *
   * @return the groups that go on with another history; if there are any, the node must not serve
   */
  public List<String> start() {
    groups.values().stream()
        .map(history -> CompletableFuture.runAsync(history::round, Thread::startVirtualThread))
        .toList()
        .forEach(CompletableFuture::join);
    var outvoted =
        groups.keySet().stream().filter(group -> gate(group).doubts().outvoted()).toList();
    if (outvoted.isEmpty()) {
      groups.forEach(this::watch);
    }
    return outvoted;
  }

  private void watch(String group, GroupHistory history) {

    var stopping = new AtomicBoolean();
    Callable<Duration> step =
        () -> {
          history.noteAbsences();
          history.roundUnlessQuiet();
          history.save();
          if (history.doubts().outvoted() && !stopping.getAndSet(true)) {
            // It waits for a start or stop in progress.
            Thread.startVirtualThread(restart);
          }
          return history.state() == Testimony.State.SOUND ? PAUSE : DOUBTED_PAUSE;
        };
    var worker = workers.add("comparing the replicas of " + group, step).retrying(DOUBTED_PAUSE);
    history.onNewDoubts(() -> worker.wakeIn(DOUBTED_PAUSE));
    watching.add(worker.wakeIn(DOUBTED_PAUSE));
  }

  /** Whether a group has two histories, so that blobs without a row here may still be needed. */
  public boolean diverged() {
    return groups.values().stream().anyMatch(history -> !history.doubts().diverged().isEmpty());
  }

  public Responder responder() {
    return INQUIRE
        .answerBlocking(
            (_, asked) ->
                Optional.ofNullable(groups.get(asked.group()))
                    .flatMap(history -> history.testify(asked.inquiry()))
                    .orElseThrow(GroupHistories::unable))
        .refusingFailures(_ -> unable());
  }

  private static RefusalException unable() {
    return PeerRefusal.UNAVAILABLE.because("the replica is not running");
  }

  /** Call before the logs are closed. Blocks. */
  @Override
  public void close() {
    watching.forEach(Worker::stop);
    groups.values().forEach(GroupHistory::close);
  }
}
