package coffer.node.peer.tls;

import coffer.stage.Reason;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reasons why this node refuses the certificates of others. TLS only tells the other side that
 * it was refused, so this side logs the cause and keeps it for the status. Thread-safe.
 */
public final class HandshakeFailures {
  private static final Logger LOG = LoggerFactory.getLogger(HandshakeFailures.class);
  private static final Duration KEPT = Duration.ofMinutes(1);

  /** Anybody can connect with a certificate that names any node, so this also limits the log. */
  private static final int NODES_MAX = 128;

  private record Refusal(String cause, long nanos) {}

  private final Map<String, Refusal> ofServers = new HashMap<>();
  private final Map<String, Refusal> logged = new HashMap<>();

  /**
   * Records a refusal, and logs one for each node and minute.
   *
   * @param dialled whether this node has opened the connection; only then does the status tell of
   *     it
   */
  synchronized void refused(String nodeId, boolean dialled, String cause) {
    forgetOld();
    var refusal = new Refusal(cause, System.nanoTime());
    if (dialled && ofServers.size() < NODES_MAX) {
      ofServers.put(nodeId, refusal);
    }
    if (logged.size() < NODES_MAX && logged.putIfAbsent(nodeId, refusal) == null) {
      LOG.warn("the TLS handshake with node {} failed: {}", nodeId, cause);
    }
  }

  synchronized void accepted(String nodeId) {
    ofServers.remove(nodeId);
  }

  /** The causes of the last minute by node id, for nodes that have not been accepted since. */
  public synchronized Map<String, String> recent() {
    forgetOld();
    var causes = new HashMap<String, String>();
    ofServers.forEach((nodeId, refusal) -> causes.put(nodeId, refusal.cause));
    return causes;
  }

  private void forgetOld() {
    long now = System.nanoTime();
    for (var refusals : List.of(ofServers, logged)) {
      refusals.values().removeIf(refusal -> now - refusal.nanos > KEPT.toNanos());
    }
  }

  /** Says why the JDK has refused a chain, which its own messages hardly do. */
  static String explain(
      X509Certificate[] chain,
      List<X509Certificate> trusted,
      Instant now,
      CertificateException refusal) {
    if (NodeTrust.issuerOf(chain[0], trusted).isEmpty()) {
      int theirs = AuthorityInfo.of(chain[chain.length - 1]).generation();
      int ours = AuthorityInfo.of(trusted.getFirst()).generation();
      return theirs == ours
          ? "its certificate is from an unknown certificate authority"
          : ("its certificate is from generation %d of the certificate authority, and this node has"
                  + " generation %d; %s node has missed a rotation, and needs a start with --join"
                  + " and a new token")
              .formatted(theirs, ours, theirs < ours ? "that" : "this");
    }
    var clocks =
        ", and this node's clock says "
            + now.truncatedTo(ChronoUnit.SECONDS)
            + "; check the clocks of both machines";
    var notBefore = chain[0].getNotBefore().toInstant();
    var notAfter = chain[0].getNotAfter().toInstant();
    if (now.isBefore(notBefore)) {
      return "its certificate is not valid before " + notBefore + clocks;
    }
    return now.isAfter(notAfter)
        ? "its certificate expired at " + notAfter + clocks
        : "its certificate does not fit the connection ("
            + Reason.of(refusal)
            + "); check its --cluster-host";
  }
}
