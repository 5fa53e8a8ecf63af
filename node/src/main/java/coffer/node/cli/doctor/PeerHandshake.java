package coffer.node.cli.doctor;

import coffer.node.peer.Member;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTls;
import coffer.node.peer.tls.NodeTrust;
import coffer.stage.Reason;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A TLS handshake with another node, which shows its certificate. It is trusted as nodes trust each
 * other.
 *
 * @param timeout for connecting, and for each answer
 */
record PeerHandshake(NodeTrust trust, Duration timeout) {

  /** Says what is wrong with a port of a member, and how to mend it; empty if nothing is. */
  Optional<String> refusal(Member member, int port) {
    int millis = (int) timeout.toMillis();
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(member.host(), port), millis);
      socket.setSoTimeout(millis);
      return shown(socket, member, port);
    } catch (IOException failed) {
      return Optional.of(
          "does not answer ("
              + Reason.of(failed)
              + "): start that node, or open three ports from "
              + member.port()
              + " in the firewall");
    }
  }

  private Optional<String> shown(Socket plain, Member member, int port) {
    try (var socket =
        (SSLSocket) context().getSocketFactory().createSocket(plain, member.host(), port, true)) {
      socket.setSSLParameters(NodeTls.clientParameters());
      socket.startHandshake();
      return NodeTls.peer(socket.getSession())
          .map(NodeName::node)
          .filter(found -> !found.equals(member.nodeId()))
          .map(found -> "is another node, " + found + ": give each its own address and ports");
    } catch (SocketTimeoutException silent) {
      return Optional.of(
          "accepts connections but does not respond: check that node's log, and whether a proxy is"
              + " in front of it");
    } catch (IOException refused) {
      return Optional.of(reason(refused));
    }
  }

  private SSLContext context() throws IOException {
    try {
      var context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {trust}, null);
      return context;
    } catch (GeneralSecurityException failed) {
      throw new IOException(failed);
    }
  }

  private static String reason(IOException refused) {
    var untrusted = cause(refused, CertificateException.class);
    var expired = cause(refused, CertificateExpiredException.class);
    if (expired != null) {
      return "has a certificate that has expired ("
          + expired.getMessage()
          + "): check the clocks of both machines";
    }
    if (cause(refused, CertificateNotYetValidException.class) != null) {
      return "has a certificate that is not valid yet: check the clocks of both machines";
    }
    if (untrusted != null) {
      return "has a certificate that nodes of this cluster do not trust ("
          + Reason.of(untrusted)
          + ")";
    }
    return refused instanceof SSLException
        ? "does not answer as a node ("
            + Reason.of(refused)
            + "): another program has that port, or a proxy is in front of it"
        : "closes the connection (" + Reason.of(refused) + "): check that node's log";
  }

  private static <T extends Throwable> @Nullable T cause(Throwable failure, Class<T> type) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (type.isInstance(cause)) {
        return type.cast(cause);
      }
    }
    return null;
  }
}
