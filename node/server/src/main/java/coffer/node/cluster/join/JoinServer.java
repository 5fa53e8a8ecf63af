package coffer.node.cluster.join;

import coffer.kms.rootkey.RootKey;
import coffer.node.cluster.join.JoinTokens.Verdict;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.PeerRoute;
import coffer.node.peer.tls.ClusterAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's side of a join: it gives the cluster's keys to nodes with a valid token. A refusal has
 * no details, since the caller has no certificate.
 */
public final class JoinServer {
  /**
   * The handler reads the request, so that a malformed one counts as a failed attempt. The codec of
   * the reply zeroes the keys in what it has read from.
   */
  static final PeerRoute<byte[], JoinReply> JOIN =
      new PeerRoute<>(
          PeerPath.JOIN,
          BodyCodec.BYTES,
          new BodyCodec<>(JoinServer::encodeAndClear, JoinServer::decodeAndClear),
          Duration.ofSeconds(10));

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

  public Responder responder() {
    return JOIN.answerLater((caller, request) -> answer(caller.address(), request));
  }

  private CompletionStage<JoinReply> answer(InetAddress from, byte[] request) {
    var now = clock.instant();
    if (failures.tooMany(from, now)) {
      throw PeerRefusal.BUSY.because("");
    }
    var refusal = refusal(request);
    if (refusal.isPresent()) {
      failures.add(from, now);
      LOG.warn(
          "refused a node at {} that tried to join: {}",
          from.getHostAddress(),
          cause(refusal.get()));
      throw refusal.get().because("");
    }
    LOG.info("a node at {} is joining", from.getHostAddress());
    return CompletableFuture.supplyAsync(() -> given(request), BLOCKING);
  }

  private Optional<PeerRefusal> refusal(byte[] body) {
    JoinRecords.Request request;
    try {
      request = JoinRecords.decodeRequest(body);
    } catch (IOException malformed) {
      return Optional.of(PeerRefusal.MALFORMED);
    }
    if (!request.clusterId().equals(clusterId)) {
      return Optional.of(PeerRefusal.CONFLICT);
    }
    Verdict verdict = JoinTokens.check(rootKey, clusterId, authority, request.proof(), clock);
    return switch (verdict) {
      case GOOD -> Optional.empty();
      case WRONG -> Optional.of(PeerRefusal.WRONG_TOKEN);
      case EXPIRED -> Optional.of(PeerRefusal.GONE);
    };
  }

  private static String cause(PeerRefusal refusal) {
    return switch (refusal) {
      case CONFLICT -> "it names another cluster";
      case WRONG_TOKEN -> "its token is wrong";
      case GONE -> "its token has expired";
      default -> "its request is malformed";
    };
  }

  private JoinReply given(byte[] request) {
    var made = reply.get();
    // A token of the old authority must not get the key of one that has just replaced it.
    var refusal = refusal(request);
    if (refusal.isPresent()) {
      made.clear();
      throw refusal.get().because("");
    }
    return made;
  }

  private static byte[] encodeAndClear(JoinReply reply) {
    try {
      return JoinRecords.encode(reply);
    } finally {
      reply.clear();
    }
  }

  private static JoinReply decodeAndClear(byte[] body) throws IOException {
    try {
      return JoinRecords.decodeReply(body);
    } finally {
      Arrays.fill(body, (byte) 0);
    }
  }
}
