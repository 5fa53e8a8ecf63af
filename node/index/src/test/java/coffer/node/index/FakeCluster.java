package coffer.node.index;

import coffer.kms.key.KeyStates;
import coffer.kms.ring.MemoryKeyRing;
import coffer.node.index.call.IndexClient;
import coffer.node.index.call.IndexHandler;
import coffer.node.index.database.IndexRows;
import coffer.node.index.group.IndexGroup;
import coffer.node.index.log.LogMembers;
import coffer.node.index.log.LogPeer;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.ReplicatedLog;
import coffer.node.index.log.VoterTerm;
import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.Responder;
import coffer.node.peer.Responders;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;

/** A cluster of nodes in one process, whose region group shares a single log. */
public final class FakeCluster implements AutoCloseable {
  /** All nodes, by number. */
  public final List<Replica> nodes = new ArrayList<>();

  /** Unreachable nodes. */
  public final Set<Integer> unreachable = new HashSet<>();

  /** Number of calls that are executed, but whose responses are lost. */
  public int answersToLose;

  /** Answers from node 0 arrive when this has completed. */
  public volatile CompletableFuture<Void> firstNodeAnswers =
      CompletableFuture.completedFuture(null);

  /** Number of entries that are applied on all nodes, but not acknowledged. */
  public int acknowledgementsToLose;

  /** The leader after an acknowledgement was lost. */
  public int nextLeader;

  /** Number of calls between nodes. */
  public int sent;

  /** Nodes that do not know yet that the last entries are committed. */
  public final Set<Integer> behind = new HashSet<>();

  /** A node that still believes that it leads, in the term before the current one; -1 for none. */
  public int deposed = -1;

  /** Runs at the start of each read barrier. */
  public volatile Runnable beforeBarrier = () -> {};

  /** The time on all nodes. */
  public volatile InstantSource clock = InstantSource.system();

  private int leader = -1;
  private long term;
  private long index;

  /** Creates a cluster without a leader. */
  public FakeCluster(ActorSystem<?> system, Path folder, int size) {
    for (var number = 0; number < size; number++) {
      nodes.add(new Replica(system, folder.resolve("node" + number), number));
    }
  }

  /** Sets the leader; -1 for none. */
  public synchronized void lead(int node) {
    leader = node;
    term++;
  }

  /** The node of a number. */
  public static Member member(int number) {
    return new Member(
        "node" + number,
        "zone1-az1",
        "127.0.0.1",
        9100 + 10 * number,
        "peer" + number,
        Member.State.ACTIVE,
        "http://127.0.0.1:" + number);
  }

  private static int number(Member member) {
    return (member.port() - 9100) / 10;
  }

  Optional<Member> byRaftPeer(String peer) {
    return Optional.of(member(Integer.parseInt(peer.substring(4))));
  }

  @Override
  public void close() {
    nodes.forEach(Replica::close);
  }

  /** A node. */
  public final class Replica implements ReplicatedLog, FakePeerCalls {
    private volatile boolean diskFailed;
    public final IndexRows rows;
    public final IndexGroup group;
    public final List<Responder> responders;
    public final IndexClient client;
    private final int number;

    /** Whether writing the log failed on a full disk. */
    boolean stopped;

    Replica(ActorSystem<?> system, Path folder, int number) {
      this.number = number;
      rows = new IndexRows(folder);
      group =
          new IndexGroup(
              system,
              "fake",
              rows,
              this,
              () -> clock.instant(),
              Optional::empty,
              () -> true,
              false,
              new KeyStates(new MemoryKeyRing()));
      var groups = Map.of("region", group);
      responders = new IndexHandler(groups, FakeCluster.this::byRaftPeer, _ -> true).responders();
      client =
          new IndexClient(
              new IndexClient.Parts(
                  groups,
                  this,
                  peer -> byRaftPeer(peer).filter(member -> number(member) != number),
                  name -> others(number),
                  (pause, task) -> CompletableFuture.runAsync(task),
                  System::nanoTime));
    }

    private List<Member> others(int self) {
      return nodes.stream()
          .filter(node -> node.number != self)
          .map(node -> member(node.number))
          .toList();
    }

    private void close() {
      group.close();
      rows.close();
    }

    @Override
    public CompletionStage<LogPosition> propose(long proposed, byte[] entry) {
      synchronized (FakeCluster.this) {
        if (leader != number || proposed != term) {
          return CompletableFuture.failedFuture(new IllegalStateException("not the leader"));
        }
        var at = new LogPosition(term, ++index);
        nodes.stream()
            .filter(node -> !behind.contains(node.number))
            .forEach(node -> node.rows.apply(at, entry));
        if (entry.length > 0 && acknowledgementsToLose > 0) {
          acknowledgementsToLose--;
          lead(nextLeader);
          return CompletableFuture.failedFuture(new IllegalStateException("deposed"));
        }
        return CompletableFuture.completedStage(at);
      }
    }

    @Override
    public CompletionStage<Void> readBarrier() {
      beforeBarrier.run();
      return propose(leadership().term(), new byte[0]).thenAccept(position -> {});
    }

    @Override
    public CompletionStage<Void> spread() {
      return readBarrier();
    }

    @Override
    public CompletionStage<Void> readBarrier(VoterTerm asker) {
      return readBarrier();
    }

    @Override
    public Optional<VoterTerm> voterTerm() {
      synchronized (FakeCluster.this) {
        return Optional.of(new VoterTerm("peer" + number, term));
      }
    }

    @Override
    public Leadership leadership() {
      synchronized (FakeCluster.this) {
        return deposed == number
            ? new Leadership(true, term - 1)
            : new Leadership(leader == number, term);
      }
    }

    @Override
    public boolean stoppedByDisk() {
      return stopped || diskFailed;
    }

    @Override
    public void failed(Throwable cause) {
      diskFailed = true;
    }

    @Override
    public boolean stoppedByFullDisk() {
      return stopped;
    }

    @Override
    public boolean writable() {
      return !stopped;
    }

    @Override
    public Optional<String> leader() {
      synchronized (FakeCluster.this) {
        return leader < 0 ? Optional.empty() : Optional.of("peer" + leader);
      }
    }

    @Override
    public long closeSegment() {
      throw new UnsupportedOperationException("this log has no files");
    }

    @Override
    public boolean erase(long index) {
      throw new UnsupportedOperationException("this log has no files");
    }

    @Override
    public LogMembers members() {
      return new LogMembers(
          nodes.stream().map(node -> new LogPeer("peer" + node.number, "127.0.0.1", 1)).toList(),
          List.of());
    }

    @Override
    public CompletionStage<Void> changeMembers(LogMembers members) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> transferLeadership(String peer) {
      lead(Integer.parseInt(peer.substring(4)));
      return CompletableFuture.completedStage(null);
    }

    /** Nodes with higher numbers have responded more recently. */
    @Override
    public Map<String, Duration> silences() {
      var silences = new HashMap<String, Duration>();
      nodes.forEach(
          node -> silences.put("peer" + node.number, Duration.ofMillis(100 - node.number)));
      return silences;
    }

    @Override
    public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
      synchronized (FakeCluster.this) {
        sent++;
        if (unreachable.contains(number(to))) {
          return CompletableFuture.failedFuture(new PeerException.Unreached("down"));
        }
      }
      var caller = Responders.caller("node" + number);
      return Responders.handle(nodes.get(number(to)).responders, caller, path, body)
          .thenCombine(
              number(to) == 0 ? firstNodeAnswers : CompletableFuture.<Void>completedFuture(null),
              (answer, _) -> answer(answer))
          .toCompletableFuture()
          .completeOnTimeout(null, timeout.toMillis(), TimeUnit.MILLISECONDS)
          .thenApply(
              answer ->
                  Optional.ofNullable(answer)
                      .orElseThrow(() -> new PeerException.Unanswered("too late")));
    }

    private byte[] answer(Answer answer) {
      synchronized (FakeCluster.this) {
        return switch (answer) {
          case Answer.Whole(var body) -> {
            if (answersToLose > 0) {
              answersToLose--;
              throw new PeerException.Unanswered("no answer");
            }
            yield body;
          }
          case Answer.Refused(var status, var message) -> throw PeerException.of(status, message);
          case Answer.Streamed streamed -> throw new UnsupportedOperationException();
        };
      }
    }
  }
}
