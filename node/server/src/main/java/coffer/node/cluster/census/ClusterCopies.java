package coffer.node.cluster.census;

import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The questions about copies between the nodes of a cluster, and this node's answers. Below {@link
 * #PATH}, with ids as lines of the body:
 *
 * <pre>
 * known           the pieces of the blobs, as {@link NodeCopies.Held}
 * readable        the same, with those on drives that serve only reads
 * verify/CHUNK    one byte: 1 if that chunk of the piece is sound
 * doubt/GROUP     nothing
 * </pre>
 *
 * {@code share} takes a {@link ShareQuestion} instead, and gives an {@link Agreement}. A refusal
 * says nothing about pieces: a node refuses while it starts.
 */
public final class ClusterCopies implements NodeCopies, PeerHandler {
  /** The prefix of the calls. */
  public static final String PATH = "/copies/";

  private static final String KNOWN = "known";
  private static final String READABLE = "readable";
  private static final String SHARE = "share";
  private static final String VERIFY = "verify/";
  private static final String DOUBT = "doubt/";
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The status with which a node refuses a question that is malformed, or new to it. */
  private static final int MALFORMED = 400;

  private final OwnCopies own;
  private final ClusterView members;
  private final PeerCalls calls;

  public ClusterCopies(OwnCopies own, ClusterView members, PeerCalls calls) {
    this.own = own;
    this.members = members;
    this.calls = calls;
  }

  @Override
  public CompletionStage<Held> pieces(Member node, List<String> blobIds) {
    return isSelf(node)
        ? own.pieces(node, blobIds)
        : call(node, KNOWN, blobIds).thenApply(Held::decode);
  }

  @Override
  public CompletionStage<Held> readablePieces(Member node, List<String> blobIds) {
    return isSelf(node)
        ? own.readablePieces(node, blobIds)
        : call(node, READABLE, blobIds).thenApply(Held::decode);
  }

  @Override
  public CompletionStage<Agreement> agreement(Member node, ShareQuestion question) {
    return isSelf(node)
        ? own.agreement(node, question)
        : calls.call(node, PATH + SHARE, question.encode(), TIMEOUT).thenApply(Agreement::decode);
  }

  @Override
  public CompletionStage<Boolean> verify(Member node, String pieceId, int chunk) {
    return isSelf(node)
        ? own.verify(node, pieceId, chunk)
        : call(node, VERIFY + chunk, List.of(pieceId)).thenApply(answer -> answer[0] == 1);
  }

  @Override
  public CompletionStage<Boolean> doubt(Member node, Scope scope, String pieceId) {
    return isSelf(node)
        ? own.doubt(node, scope, pieceId)
        : call(node, DOUBT + scope.id(), List.of(pieceId))
            .handle((answer, failed) -> failed == null);
  }

  private boolean isSelf(Member node) {
    return Placement.same(node, members.self());
  }

  private CompletionStage<byte[]> call(Member node, String question, List<String> blobIds) {
    var body = String.join("\n", blobIds).getBytes(StandardCharsets.US_ASCII);
    return calls.call(node, PATH + question, body, TIMEOUT);
  }

  @Override
  public CompletionStage<Answer> handle(Call call) {
    try {
      return answer(call)
          .<Answer>thenApply(Answer.Whole::new)
          .exceptionally(failed -> new Answer.Refused(429, "the disk does not answer"));
    } catch (IllegalArgumentException malformed) {
      return CompletableFuture.completedStage(new Answer.Refused(MALFORMED, "malformed"));
    }
  }

  private CompletionStage<byte[]> answer(Call call) {
    return call.path().equals(SHARE)
        ? own.agreement(members.self(), ShareQuestion.decode(call.body()))
            .thenApply(Agreement::encode)
        : answer(call.path(), new String(call.body(), StandardCharsets.US_ASCII).lines().toList());
  }

  private CompletionStage<byte[]> answer(String question, List<String> blobIds) {
    if (blobIds.isEmpty() || blobIds.size() > Holders.BLOBS_MAX) {
      throw new IllegalArgumentException("too few or too many blobs");
    }
    var self = members.self();
    if (question.equals(KNOWN)) {
      return own.pieces(self, blobIds).thenApply(Held::encode);
    }
    if (question.equals(READABLE)) {
      return own.readablePieces(self, blobIds).thenApply(Held::encode);
    }
    var pieceId = PieceId.parse(blobIds.getFirst()).text();
    if (question.startsWith(VERIFY)) {
      return own.verify(self, pieceId, Integer.parseInt(question.substring(VERIFY.length())))
          .thenApply(sound -> new byte[] {(byte) (sound ? 1 : 0)});
    }
    if (question.startsWith(DOUBT)) {
      return own.doubt(self, Scope.parse(question.substring(DOUBT.length())), pieceId)
          .thenApply(told -> new byte[0]);
    }
    throw new IllegalArgumentException("no such question");
  }
}
