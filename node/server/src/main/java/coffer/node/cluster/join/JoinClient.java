package coffer.node.cluster.join;

import coffer.node.config.StartException;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.tls.TlsException;
import coffer.stage.Reason;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

/**
 * The client side of joining a cluster, which requests the keys and members from one of its nodes.
 */
public final class JoinClient {

  private JoinClient() {}

  /**
   * Joins a cluster. Blocks.
   *
   * @param port the node's port for other nodes
   * @param token as printed by {@link JoinTokens#make}
   * @throws StartException with the reason why the node cannot join
   */
  public static JoinReply join(
      PeerNetwork network, String host, int port, String clusterId, String token) {
    var parsed = JoinToken.parse(token.strip());
    var where = "the node at " + host + ":" + port;
    var request = JoinRecords.encode(new JoinRecords.Request(clusterId, parsed.proof()));
    JoinReply reply;
    try {
      reply = JoinServer.JOIN.askAt(network, context(clusterId, parsed), host, port, request);
    } catch (PeerException.Unreadable unreadable) {
      throw new StartException(where + " responded in the format of an unknown release of Coffer");
    } catch (PeerException refused) {
      throw new StartException(reason(where, refused));
    } catch (SSLException untrusted) {
      if (isOutOfDate(untrusted)) {
        throw new StartException("cannot join " + where + ": " + Reason.of(untrusted));
      }
      throw new StartException(
          "either the join token is from before a rotation of the certificate authority (get a new"
              + " one with coffer token), or "
              + where
              + " does not belong to the cluster that issued the join token, or to cluster id "
              + clusterId
              + ": "
              + Reason.of(untrusted));
    } catch (IOException failed) {
      throw new StartException("cannot reach " + where + " to join: " + Reason.of(failed));
    }
    if (!MessageDigest.isEqual(JoinToken.hash(reply.authority()), parsed.authority())) {
      throw new StartException(where + " returned a certificate authority that is not its own");
    }
    return reply;
  }

  private static boolean isOutOfDate(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(
            cause ->
                cause instanceof CertificateExpiredException
                    || cause instanceof CertificateNotYetValidException);
  }

  private static String reason(String where, PeerException failed) {
    var refusal =
        failed instanceof PeerException.Refused refused ? refused.refusal() : PeerRefusal.FAILED;
    return switch (refusal) {
      case WRONG_TOKEN -> where + " does not know the join token";
      case GONE -> "the join token has expired: create a new one with 'coffer token' on a node";
      case CONFLICT -> where + " belongs to another cluster";
      case BUSY ->
          where
              + " is busy, or refuses attempts from this address for a minute, because too many"
              + " have failed";
      // A node of release 0.5.0 that is starting forbids the call.
      case STARTING, FORBIDDEN -> where + " is still starting: try again";
      default -> where + " refused to let this node join (" + detail(failed) + ")";
    };
  }

  private static String detail(PeerException failed) {
    return failed instanceof PeerException.Refused refused
        ? refused.refusal().name().toLowerCase(Locale.ROOT)
        : Reason.of(failed);
  }

  private static SSLContext context(String clusterId, JoinToken token) {
    try {
      var context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {new JoinTokenTrustManager(clusterId, token)}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new TlsException("cannot make a TLS context", e);
    }
  }
}
