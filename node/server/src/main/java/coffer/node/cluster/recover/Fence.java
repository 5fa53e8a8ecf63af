package coffer.node.cluster.recover;

import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.PeerRoute;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The node ids and Raft peer ids that recoveries and successors have shut out of the cluster for
 * good. Their logs have a history that the cluster has abandoned, and two of them could elect a
 * leader. A node also enters its own id when it learns of its removal; see {@link RemovalNotices}.
 *
 * <p>The list only grows. It is a file of each data folder and not a row, since it is needed when
 * no group can commit; nodes copy it from each other. Safe for use by several threads.
 */
public final class Fence {
  /**
   * Asks for the fenced ids. The request is the index of the last entry of the region that the
   * caller has applied; a node whose index is not open, and which may not have joined, has none.
   * The timeout is enough for the first handshake of a JVM that starts on a busy machine.
   */
  static final PeerRoute<OptionalLong, List<String>> FENCED =
      new PeerRoute<>(
          PeerPath.FENCED,
          BodyCodec.TEXT.as(
              applied -> applied.isPresent() ? Long.toString(applied.getAsLong()) : "starting",
              text ->
                  text.matches("[0-9]{1,18}")
                      ? OptionalLong.of(Long.parseLong(text))
                      : OptionalLong.empty()),
          BodyCodec.jsonList(String.class),
          Duration.ofSeconds(5));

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
    learnFrom(others, calls, self, OptionalLong.empty());
  }

  /**
   * @param applied see {@link RemovalNotices}
   * @return the notices of those that say that this node has been removed
   */
  List<String> learnFrom(List<Member> others, PeerCalls calls, Member self, OptionalLong applied) {
    var unfenced = others.stream().filter(other -> !covers(ids, other)).toList();
    var replies = FENCED.askAll(calls, unfenced, applied).join();
    var learned = new HashSet<String>();
    replies.values().forEach(learned::addAll);
    var notices = new ArrayList<String>();
    for (var failed : replies.failures()) {
      if (PeerRefusal.GONE.caused(failed.failure())) {
        notices.add(String.valueOf(failed.failure().getMessage()));
      }
      if (PeerRefusal.FENCED.caused(failed.failure())) {
        learned.add(self.nodeId());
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

  /** The answers of a node that cannot yet send {@link RemovalNotices}. */
  public Responder responder() {
    return FENCED.answerNow((_, _) -> List.copyOf(ids));
  }
}
