package coffer.node.index.call;

import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.PeerRoute;
import coffer.node.peer.route.RequestCodec;
import coffer.stage.Reason;
import java.time.Duration;

/**
 * A call to a group of the index, as it is sent. It stays encoded, so that a caller encodes it once
 * for all attempts, and a node that does not lead refuses it without reading it.
 */
record IndexRequest(String group, byte[] encoded) {
  private static final Duration ATTEMPT = Duration.ofMillis(1500);

  private static final BodyCodec<IndexReply> REPLY =
      new BodyCodec<>(IndexCodec::encode, IndexCodec::decodeReply);

  /** For the leader of any group. */
  static final PeerRoute<IndexRequest, IndexReply> TO_LEADER =
      new PeerRoute<>(
          PeerPath.INDEX,
          new RequestCodec<>(IndexRequest::group, IndexRequest::encoded, IndexRequest::new),
          REPLY,
          ATTEMPT);

  /** The part of {@link #TO_LEADER} that a node may call before it has joined. */
  static final PeerRoute<IndexRequest, IndexReply> TO_REGION_LEADER =
      ofGroup(PeerPath.REGION_INDEX, new Scope.Region().id());

  /** For a follower of the group on the index nodes. */
  static final PeerRoute<IndexRequest, IndexReply> TO_FOLLOWER =
      ofGroup(PeerPath.FOLLOWER_READ, GroupDirectory.OBJECTS);

  private static PeerRoute<IndexRequest, IndexReply> ofGroup(PeerPath path, String group) {
    var request = new BodyCodec<>(IndexRequest::encoded, body -> new IndexRequest(group, body));
    return new PeerRoute<>(path, request, REPLY, ATTEMPT);
  }

  /** Decodes the call, or refuses it. */
  IndexCodec.Sent decode() {
    try {
      return IndexCodec.decodeCall(encoded);
    } catch (IndexCodec.MalformedCallException malformed) {
      throw PeerRefusal.MALFORMED.because(Reason.of(malformed));
    }
  }
}
