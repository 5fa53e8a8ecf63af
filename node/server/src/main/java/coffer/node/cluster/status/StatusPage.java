package coffer.node.cluster.status;

import coffer.node.config.StartException;
import coffer.node.peer.Member;
import coffer.node.peer.route.WireJson;
import coffer.node.peer.tls.EndpointTls;
import coffer.outbound.Call;
import coffer.outbound.Call.Reply;
import coffer.outbound.OutboundClient;
import coffer.stage.Reason;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.apache.hc.core5.http.NoHttpResponseException;

/** The status page of a node, as commands ask for it and show it. */
public final class StatusPage {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int BYTES_MAX = 64 << 20;

  private StatusPage() {}

  /**
   * Requests the status from a node.
   *
   * @param url of its S3 port
   * @throws StartException when it does not answer
   */
  public static ClusterStatus ask(URI url) {
    return ask(url, Optional.empty());
  }

  /**
   * Requests the status from a node.
   *
   * @param url of its S3 port
   * @param trust for HTTPS; empty for the machine's authorities
   * @throws StartException when it does not answer
   */
  public static ClusterStatus ask(URI url, Optional<SSLContext> trust) {
    return askIfOpen(url, trust)
        .orElseThrow(() -> new StartException(url + " shows its status only to signed requests"));
  }

  /** As {@link #ask}; empty if the node shows it only to signed requests. */
  public static Optional<ClusterStatus> askIfOpen(URI url, Optional<SSLContext> trust) {
    var answer = get(url, "/-/status", trust);
    if (answer.status() == 401 || answer.status() == 403) {
      return Optional.empty();
    }
    if (answer.status() != 200) {
      throw new StartException(url + " answers " + answer.status());
    }
    try {
      return Optional.of(WireJson.parse(answer.body(), ClusterStatus.class));
    } catch (IllegalArgumentException malformed) {
      throw new StartException("no status from " + url + ": its answer is not a status");
    }
  }

  /**
   * Asks a node whether it can serve a bucket; the parameters are those of {@link #ask}.
   *
   * @throws StartException when it does not answer
   */
  public static boolean isReady(URI url, Optional<SSLContext> trust) {
    return get(url, "/-/ready", trust).status() == 200;
  }

  private static Reply get(URI url, String path, Optional<SSLContext> trust) {
    try {
      var page = new Call(url.resolve(path), Map.of(), null, TIMEOUT);
      try {
        return OutboundClient.await(OutboundClient.once(page, BYTES_MAX, trust));
      } catch (SSLHandshakeException refused) {
        return underOwnName(page, trust.orElseThrow(() -> refused), refused);
      }
    } catch (SSLHandshakeException refused) {
      throw new StartException(
          "the certificate of "
              + url
              + " is not trusted: pass the folder of a node of its cluster with --data, or its"
              + " authority with --ca-bundle ("
              + Reason.of(refused)
              + ")");
    } catch (IOException | IllegalArgumentException failed) {
      // A port with TLS closes the connection of a client without.
      var hint =
          failed instanceof NoHttpResponseException
              ? "; if the node has TLS, its address begins with https://"
              : "";
      throw new StartException("no status from " + url + ": " + reason(failed) + hint);
    }
  }

  /** Asks for the certificate of the cluster's authority, where the port shows the operator's. */
  private static Reply underOwnName(Call page, SSLContext trust, SSLHandshakeException refused)
      throws SSLHandshakeException {
    try {
      return OutboundClient.await(
          OutboundClient.once(page, BYTES_MAX, Optional.of(trust), EndpointTls.OWN_NAME));
    } catch (IOException alsoFailed) {
      refused.addSuppressed(alsoFailed);
      throw refused;
    }
  }

  private static String reason(Exception failed) {
    return failed instanceof ConnectException
        ? "no node answers there (" + Reason.of(failed) + "); start it, or name another with --url"
        : Reason.of(failed);
  }

  /**
   * Whether an operator's word is a node's id, or the name that the status shows, with or without
   * its zone.
   */
  public static boolean isNamed(String zone, String nodeId, String word) {
    var place = Member.label(zone, nodeId);
    return nodeId.equals(word) || place.equals(word) || place.equals(zone + "/" + word);
  }

  /** Formats the status for a terminal. */
  public static String text(ClusterStatus status) {
    return StatusText.of(status);
  }
}
