package coffer.node.cluster.recover;

import coffer.node.cluster.status.StatusPage;
import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.PeerServer;
import coffer.stage.StageFailure;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * The node ids and Raft peer ids that recoveries and successors have shut out of the cluster for
 * good. Their logs have a history that the cluster has abandoned, and two of them could elect a
 * leader. A node also enters its own id when it learns of its removal; see {@link RemovalNotices}.
 *
 * <p>The list only grows. It is a file of each data folder and not a row, since it is needed when
 * no group can commit; nodes copy it from each other. Safe for use by several threads.
 */
public final class Fence implements PeerHandler {
  /** Answers with the ids, as JSON. */
  public static final String PATH = "/fenced";

  /** The body of the call from a node whose index is not open, and which may not have joined. */
  static final String STARTING = "starting";

  /** Enough for the first handshake of a JVM that starts on a busy machine. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final DataFolder folder;
  private volatile Set<String> ids;

  /** Reads the list of a folder. */
  public Fence(DataFolder folder) {
    this.folder = folder;
    ids = Set.copyOf(folder.fenced());
  }

  static boolean covers(Collection<String> ids, Member member) {
    return ids.contains(member.nodeId()) || ids.contains(member.raftPeer());
  }

  public Set<String> ids() {
    return ids;
  }

  public boolean shutsOut(String nodeId) {
    return ids.contains(nodeId);
  }

  /** Why the folder's own node must not run, if it is fenced. */
  public Optional<String> refusal() {
    return shutsOut(folder.nodeId())
        ? Optional.of(
            ("this node is fenced: it was removed from its cluster by coffer decommission, by"
                 + " coffer recover, or by a node that has replaced it, and %s is not served any"
                 + " more. To use this machine again, move that folder away, and start the node"
                 + " with an empty one and --join. To give back its shards, first move its folder"
                 + " chunks into the empty one")
                .formatted(folder.path()))
        : Optional.empty();
  }

  /**
   * @throws StartException if the folder's own node is fenced
   */
  public void requireAdmitted() {
    refusal()
        .ifPresent(
            why -> {
              throw new StartException(why);
            });
  }

  /** In force at once, and durable when it returns. */
  public synchronized void add(Collection<String> more) {
    var all = new HashSet<>(ids);
    all.addAll(more);
    ids = Set.copyOf(all);
    folder.saveFenced(ids);
  }

  /** Adds what other nodes know; those that are fenced or do not answer are left out. Blocks. */
  public void learnFrom(List<Member> others, PeerCalls calls, Member self) {
    learnFrom(others, calls, self, STARTING);
  }

  /**
   * @param body see {@link RemovalNotices}
   * @return the notices of those that say that this node has been removed
   */
  List<String> learnFrom(List<Member> others, PeerCalls calls, Member self, String body) {
    var answers =
        others.stream()
            .filter(other -> !covers(ids, other))
            .map(other -> calls.call(other, PATH, body.getBytes(StandardCharsets.UTF_8), TIMEOUT))
            .map(call -> call.thenApply(answer -> StatusPage.parse(answer, String[].class)))
            .toList();
    var learned = new HashSet<String>();
    var notices = new ArrayList<String>();
    for (var answer : answers) {
      try {
        learned.addAll(List.of(answer.toCompletableFuture().join()));
      } catch (CompletionException failure) {
        if (PeerException.hasStatus(failure, RemovalNotices.REMOVED)) {
          notices.add(String.valueOf(StageFailure.cause(failure).getMessage()));
        }
        if (PeerServer.saysFenced(StageFailure.cause(failure))) {
          learned.add(self.nodeId());
        }
      }
    }
    if (covers(learned, self)) {
      learned.add(self.nodeId());
    }
    if (!ids.containsAll(learned)) {
      add(learned);
    }
    return notices;
  }

  @Override
  public CompletionStage<Answer> handle(Call call) {
    return CompletableFuture.completedStage(
        new Answer.Whole(StatusPage.json(ids).getBytes(StandardCharsets.UTF_8)));
  }
}
