package coffer.node.cluster.census;

import coffer.node.peer.LoopbackCalls;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.RefusalException;
import coffer.node.peer.Responder;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.route.PeerRoute;
import coffer.node.peer.route.RequestCodec;
import coffer.stage.Reason;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * The questions about copies to any node of a cluster, and this node's answers. A refusal says
 * nothing about pieces: a node refuses while it starts.
 */
public final class ClusterCopies implements NodeCopies {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final BodyCodec<List<String>> BLOB_IDS =
      BodyCodec.lines(Holdings.BLOBS_MAX, id -> id, id -> id);

  private static final BodyCodec<Held> HELD = new BodyCodec<>(Held::encode, Held::decode);

  private static final PeerRoute<List<String>, Held> KNOWN =
      new PeerRoute<>(PeerPath.KNOWN_PIECES, BLOB_IDS, HELD, TIMEOUT);

  private static final PeerRoute<List<String>, Held> READABLE =
      new PeerRoute<>(PeerPath.READABLE_PIECES, BLOB_IDS, HELD, TIMEOUT);

  private static final PeerRoute<ShareQuestion, Agreement> SHARE =
      new PeerRoute<>(
          PeerPath.COMPARE_SHARE,
          new BodyCodec<>(ShareQuestion::encode, ShareQuestion::decode),
          new BodyCodec<>(Agreement::encode, Agreement::decode),
          TIMEOUT);

  private static final PeerRoute<ChunkOfPiece, Boolean> VERIFY =
      new PeerRoute<>(
          PeerPath.VERIFY_CHUNK,
          new RequestCodec<>(
              asked -> String.valueOf(asked.chunk()),
              asked -> BodyCodec.TEXT.encode(asked.pieceId()),
              (chunk, body) -> new ChunkOfPiece(pieceId(body), Integer.parseInt(chunk))),
          BodyCodec.FLAG,
          TIMEOUT);

  private static final PeerRoute<PieceInScope, Nothing> DOUBT =
      new PeerRoute<>(
          PeerPath.DOUBT_PIECE,
          new RequestCodec<>(
              asked -> asked.scope().id(),
              asked -> BodyCodec.TEXT.encode(asked.pieceId()),
              (scope, body) -> new PieceInScope(pieceId(body), Scope.parse(scope))),
          BodyCodec.EMPTY,
          TIMEOUT);

  private record ChunkOfPiece(String pieceId, int chunk) {}

  private record PieceInScope(String pieceId, Scope scope) {}

  private final List<Responder> responders;
  private final PeerCalls calls;

  public ClusterCopies(OwnCopies own, ClusterView members, PeerCalls others) {
    var self = members.self();
    responders =
        Stream.of(
                KNOWN.answerLater((_, blobIds) -> own.pieces(self, blobIds)),
                READABLE.answerLater((_, blobIds) -> own.readablePieces(self, blobIds)),
                SHARE.answerLater((_, question) -> own.agreement(self, question)),
                VERIFY.answerLater((_, asked) -> own.verify(self, asked.pieceId(), asked.chunk())),
                DOUBT.answerLater(
                    (_, asked) ->
                        own.doubt(self, asked.scope(), asked.pieceId())
                            .thenApply(_ -> Nothing.NOTHING)))
            .map(responder -> responder.refusingFailures(ClusterCopies::refusal))
            .toList();
    calls = new LoopbackCalls(self, responders, others);
  }

  /** Release 0.5.0 would take UNAVAILABLE for the answer of an earlier release. */
  private static RefusalException refusal(Throwable failure) {
    return PeerRefusal.BUSY.because("the disk does not answer: " + Reason.of(failure));
  }

  private static String pieceId(byte[] body) throws IOException {
    return PieceId.parse(BodyCodec.TEXT.decode(body)).text();
  }

  public List<Responder> responders() {
    return responders;
  }

  @Override
  public CompletionStage<Held> pieces(Member node, List<String> blobIds) {
    return KNOWN.ask(calls, node, blobIds);
  }

  @Override
  public CompletionStage<Held> readablePieces(Member node, List<String> blobIds) {
    return READABLE.ask(calls, node, blobIds);
  }

  @Override
  public CompletionStage<Agreement> agreement(Member node, ShareQuestion question) {
    return SHARE.ask(calls, node, question);
  }

  @Override
  public CompletionStage<Boolean> verify(Member node, String pieceId, int chunk) {
    return VERIFY.ask(calls, node, new ChunkOfPiece(pieceId, chunk));
  }

  @Override
  public CompletionStage<Boolean> doubt(Member node, Scope scope, String pieceId) {
    return DOUBT
        .ask(calls, node, new PieceInScope(pieceId, scope))
        .handle((_, failure) -> failure == null);
  }
}
