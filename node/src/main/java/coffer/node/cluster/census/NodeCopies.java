package coffer.node.cluster.census;

import coffer.node.peer.Member;
import coffer.node.peer.placement.Scope;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The questions to a node about its own copies. No method blocks. */
public interface NodeCopies {
  /** A node's copy of a blob; the order is that on the wire. */
  enum Copy {
    ABSENT,
    SOUND,
    DAMAGED
  }

  /**
   * What the node knows of its copies, without reading them.
   *
   * @param blobIds at most {@link Holders#BLOBS_MAX}
   */
  CompletionStage<List<Copy>> copies(Member node, List<String> blobIds);

  /** Where the node holds just its share. The default tells nothing. */
  default CompletionStage<Agreement> agreement(Member node, ShareQuestion question) {
    return CompletableFuture.completedStage(Agreement.NONE);
  }

  /**
   * Reads a chunk against its checksum; completes with false if it is missing or damaged, and fails
   * if the node cannot tell.
   */
  CompletionStage<Boolean> verify(Member node, String blobId, int chunk);

  /**
   * Has the node read its copy, and repair it if it can; completes once it is told, and never
   * fails.
   */
  CompletionStage<Boolean> doubt(Member node, Scope scope, String blobId);
}
