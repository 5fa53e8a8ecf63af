package coffer.node.cluster.census;

import coffer.node.peer.Member;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The questions to a node about its own copies and shards. No method blocks. */
public interface NodeCopies {

  /**
   * A node's pieces of some blobs. Encoded as lines: {@code 1} if drives are absent, else {@code
   * 0}; then each piece, followed by {@code !} if it is damaged.
   *
   * @param pieces the texts of the complete ones
   * @param damaged those among them that are known to be
   * @param drivesAbsent whether it has drives that cannot be read now, and may have more
   */
  record Held(List<String> pieces, Set<String> damaged, boolean drivesAbsent) {
    byte[] encode() {
      var text = new StringBuilder(drivesAbsent ? "1\n" : "0\n");
      pieces.forEach(piece -> text.append(piece).append(damaged.contains(piece) ? "!\n" : "\n"));
      return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** Fails with {@link IllegalArgumentException}. */
    static Held decode(byte[] encoded) {
      var lines = new String(encoded, StandardCharsets.US_ASCII).lines().toList();
      if (lines.isEmpty() || !Set.of("0", "1").contains(lines.getFirst())) {
        throw new IllegalArgumentException("not a list of pieces");
      }
      var marked = lines.subList(1, lines.size());
      var pieces =
          marked.stream().map(line -> PieceId.parse(line.replace("!", "")).text()).toList();
      var damaged = new HashSet<>(pieces);
      marked.forEach(damaged::remove);
      return new Held(pieces, damaged, lines.getFirst().equals("1"));
    }
  }

  /**
   * What the node knows of its pieces, without reading them.
   *
   * @param blobIds at most {@link Holdings#BLOBS_MAX}
   */
  CompletionStage<Held> pieces(Member node, List<String> blobIds);

  /** As {@link #pieces}, with those on drives that are out of service but still serve reads. */
  default CompletionStage<Held> readablePieces(Member node, List<String> blobIds) {
    return pieces(node, blobIds);
  }

  /** Where the node holds just its share. The default tells nothing. */
  default CompletionStage<Agreement> agreement(Member node, ShareQuestion question) {
    return CompletableFuture.completedStage(Agreement.NONE);
  }

  /**
   * Reads a chunk of a piece against its checksum; completes with false if it is missing or
   * damaged, and fails if the node cannot tell.
   */
  CompletionStage<Boolean> verify(Member node, String pieceId, int chunk);

  /**
   * Has the node read its piece, and repair it if it can; completes once it is told, and never
   * fails.
   */
  CompletionStage<Boolean> doubt(Member node, Scope scope, String pieceId);
}
