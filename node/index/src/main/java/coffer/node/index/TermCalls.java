package coffer.node.index;

import coffer.node.index.log.ReplicatedLog;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.PeerRoute;
import coffer.node.peer.route.RequestCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * Both sides of the question for the Raft term of a node's replica of a group. The reply:
 *
 * <pre>
 *   version  u8, 1
 *   term     u64
 *   replica  its id in UTF-8, to the end
 * </pre>
 */
final class TermCalls {
  private static final byte VERSION = 1;
  private static final int HEAD_BYTES = 1 + Long.BYTES;

  private static final PeerRoute<String, Term> TERM =
      new PeerRoute<>(
          PeerPath.TERM,
          RequestCodec.GROUP,
          new BodyCodec<>(Term::encode, Term::decode),
          Duration.ofMillis(400));

  private record Term(long number, String replica) {
    byte[] encode() {
      var id = replica.getBytes(StandardCharsets.UTF_8);
      return ByteBuffer.allocate(HEAD_BYTES + id.length)
          .put(VERSION)
          .putLong(number)
          .put(id)
          .array();
    }

    static Term decode(byte[] body) throws IOException {
      var in = ByteBuffer.wrap(body);
      if (in.get() != VERSION) {
        throw new IOException("an unknown version");
      }
      return new Term(in.getLong(), StandardCharsets.UTF_8.decode(in).toString());
    }
  }

  private TermCalls() {}

  /** Fails unless the node answers, and still has that replica. */
  static CompletionStage<Long> ask(PeerCalls calls, Member node, String group, String replica) {
    return TERM.ask(calls, node, group)
        .thenApply(
            term -> {
              if (!term.replica().equals(replica)) {
                throw new PeerException.Unreadable("the node has another replica now");
              }
              return term.number();
            });
  }

  static Responder responder(Map<String, ReplicatedLog> logs) {
    var byGroup = Map.copyOf(logs);
    return TERM.answerNow(
        (_, group) -> {
          var log = byGroup.get(group);
          if (log == null) {
            throw PeerRefusal.NOT_FOUND.because("no replica of that group");
          }
          return log.voterTerm()
              .map(own -> new Term(own.term(), own.voter()))
              .orElseThrow(() -> PeerRefusal.UNAVAILABLE.because("the replica is not running"));
        });
  }
}
