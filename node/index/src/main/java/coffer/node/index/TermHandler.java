package coffer.node.index;

import coffer.node.index.log.ReplicatedLog;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerHandler;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The handler of {@code term/<group>}: returns this replica's Raft term. The answer:
 *
 * <pre>
 *   version  u8, 1
 *   term     u64
 *   replica  its id in UTF-8, to the end
 * </pre>
 */
final class TermHandler implements PeerHandler {
  static final String PATH = "/term/";

  private static final byte VERSION = 1;
  private static final int HEAD_BYTES = 1 + Long.BYTES;
  private static final int NOT_FOUND = 404;
  private static final int UNAVAILABLE = 503;

  private final Map<String, ReplicatedLog> logs;

  TermHandler(Map<String, ReplicatedLog> logs) {
    this.logs = Map.copyOf(logs);
  }

  @Override
  public CompletionStage<Answer> handle(Call call) {
    return CompletableFuture.completedStage(answer(call.path()));
  }

  private Answer answer(String group) {
    var log = logs.get(group);
    if (log == null) {
      return new Answer.Refused(NOT_FOUND, "no replica of that group");
    }
    var term = log.voterTerm();
    if (term.isEmpty()) {
      return new Answer.Refused(UNAVAILABLE, "the replica is not running");
    }
    var replica = term.get().voter().getBytes(StandardCharsets.UTF_8);
    return new Answer.Whole(
        ByteBuffer.allocate(HEAD_BYTES + replica.length)
            .put(VERSION)
            .putLong(term.get().term())
            .put(replica)
            .array());
  }

  /**
   * Decodes an answer.
   *
   * @throws PeerException when it comes from another replica than {@code replica}, or is of an
   *     unknown version
   */
  static long decode(byte[] answer, String replica) {
    if (answer.length < HEAD_BYTES || answer[0] != VERSION) {
      throw unusable("not an answer with a term");
    }
    var id = new String(answer, HEAD_BYTES, answer.length - HEAD_BYTES, StandardCharsets.UTF_8);
    if (!id.equals(replica)) {
      throw unusable("the node has another replica now");
    }
    return ByteBuffer.wrap(answer).getLong(1);
  }

  private static PeerException unusable(String why) {
    return new PeerException(PeerException.Kind.UNKNOWN, 0, why);
  }
}
