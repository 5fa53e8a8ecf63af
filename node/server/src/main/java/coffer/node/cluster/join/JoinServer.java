package coffer.node.cluster.join;

import coffer.kms.rootkey.RootKey;
import coffer.node.cluster.join.JoinTokens.Verdict;
import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.UnauthenticatedHandler;
import coffer.node.peer.tls.ClusterAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Clock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The handler of {@code POST /join}, which gives the cluster's keys to nodes with a valid token. A
 * refusal contains only a status: 400 malformed request, 401 invalid token, 409 another cluster,
 * 410 expired token, 429 too many failed attempts from the address.
 */
public final class JoinServer implements UnauthenticatedHandler {
  /** The path to register it for. */
  public static final String PATH = "/join";

  static final int MALFORMED = 400;
  static final int WRONG_TOKEN = 401;
  static final int OTHER_CLUSTER = 409;
  static final int EXPIRED = 410;
  static final int TOO_MANY = 429;

  private static final Logger LOG = LoggerFactory.getLogger(JoinServer.class);
  private static final Executor BLOCKING = task -> Thread.ofVirtual().name("join").start(task);

  private final String clusterId;
  private final RootKey rootKey;
  private final ClusterAuthority authority;
  private final Supplier<JoinReply> reply;
  private final Clock clock;
  private final FailedAttempts failures = new FailedAttempts();

  /**
   * @param reply creates a new answer for each node, may block; it is cleared after encoding
   */
  public JoinServer(
      String clusterId,
      RootKey rootKey,
      ClusterAuthority authority,
      Supplier<JoinReply> reply,
      Clock clock) {
    this.clusterId = clusterId;
    this.rootKey = rootKey;
    this.authority = authority;
    this.reply = reply;
    this.clock = clock;
  }

  @Override
  public CompletionStage<Answer> handle(InetAddress from, byte[] body) {
    var now = clock.instant();
    if (failures.tooMany(from, now)) {
      return refused(TOO_MANY);
    }
    int refusal = refusal(body);
    if (refusal != 0) {
      failures.add(from, now);
      LOG.warn(
          "refused a node at {} that tried to join: status {}", from.getHostAddress(), refusal);
      return refused(refusal);
    }
    LOG.info("a node at {} is joining", from.getHostAddress());
    return CompletableFuture.supplyAsync(() -> given(body), BLOCKING);
  }

  /** Returns the status of a refusal, or 0. */
  private int refusal(byte[] body) {
    JoinRecords.Request request;
    try {
      request = JoinRecords.decodeRequest(body);
    } catch (IOException malformed) {
      return MALFORMED;
    }
    if (!request.clusterId().equals(clusterId)) {
      return OTHER_CLUSTER;
    }
    Verdict verdict = JoinTokens.check(rootKey, clusterId, authority, request.proof(), clock);
    return switch (verdict) {
      case GOOD -> 0;
      case WRONG -> WRONG_TOKEN;
      case EXPIRED -> EXPIRED;
    };
  }

  private Answer given(byte[] request) {
    var made = reply.get();
    try {
      // A token of the old authority must not get the key of one that has just replaced it.
      int refusal = refusal(request);
      return refusal == 0
          ? new Answer.Whole(JoinRecords.encode(made))
          : new Answer.Refused(refusal, "");
    } finally {
      made.clear();
    }
  }

  private static CompletionStage<Answer> refused(int status) {
    return CompletableFuture.completedFuture(new Answer.Refused(status, ""));
  }
}
