package coffer.node.storage.replica;

import coffer.kms.stage.StageFailure;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerException;
import coffer.node.peer.level.ClusterLevel;
import coffer.node.peer.level.FeatureLevel;
import coffer.node.peer.placement.Placement;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The knowledge which other nodes support blobs with a file of their own: those of earlier releases
 * refuse the ids of such blobs. Nodes are asked only until their feature level is stored.
 */
public final class FileSupport {
  private final Function<Member, CompletionStage<?>> question;
  private final Members members;
  private final ClusterLevel level;
  private final Set<String> supporting = ConcurrentHashMap.newKeySet();

  /**
   * @param question completes if a node supports such blobs
   */
  public FileSupport(Function<Member, CompletionStage<?>> question, Members members) {
    this(question, members, new ClusterLevel());
  }

  /**
   * @param question completes if a node supports such blobs
   */
  public FileSupport(
      Function<Member, CompletionStage<?>> question, Members members, ClusterLevel level) {
    this.level = level;
    this.question = question;
    this.members = members;
  }

  /** For a standalone node, which has nobody to ask. */
  public static FileSupport alone(Members members) {
    return new FileSupport(
        _ -> CompletableFuture.completedStage(true), members, ClusterLevel.standalone());
  }

  /** Whether all nodes can store the shards of small blobs. */
  public boolean packsShards() {
    return level.reached(FeatureLevel.JOBS);
  }

  /** Asks the nodes whose level is not known. Never blocks. */
  public void check() {
    for (var member : members.all()) {
      if (!known(member)) {
        question.apply(member).whenComplete((supports, failed) -> answered(member, failed));
      }
    }
  }

  private boolean known(Member node) {
    return Placement.same(node, members.self())
        || level.levels().of(node.nodeId()) >= FeatureLevel.DOCUMENTS.number();
  }

  /** A node that does not answer has not changed its release yet. */
  private void answered(Member member, @Nullable Throwable failed) {
    if (failed == null) {
      supporting.add(member.nodeId());
    } else if (StageFailure.cause(failed) instanceof PeerException refused
        && refused.kind() == PeerException.Kind.REFUSED) {
      supporting.remove(member.nodeId());
    }
  }

  /** Whether all these nodes have said that they support such blobs; this node does. */
  public boolean amongAll(List<Member> nodes) {
    for (var node : nodes) {
      if (!known(node) && !supporting.contains(node.nodeId())) {
        return false;
      }
    }
    return true;
  }
}
