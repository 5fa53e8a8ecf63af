package coffer.node.storage.write;

import coffer.node.peer.Member;
import coffer.node.storage.piece.PlacedPiece;
import coffer.node.storage.quorum.Quorum;
import coffer.node.storage.quorum.RestartPolicy;
import java.util.List;

/**
 * Where the pieces of a new blob go, and what makes it durable.
 *
 * @param spares nodes that get no piece and could take one, the best first
 */
record WritePlan(
    String blobId,
    List<PlacedPiece> pieces,
    List<Member> spares,
    Quorum quorum,
    RestartPolicy restart) {}
