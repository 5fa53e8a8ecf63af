package coffer.node.cluster;

import coffer.node.peer.PeerGate;
import coffer.node.peer.RevocableTls;
import coffer.node.peer.tls.NodeTls;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import scala.Option;

/**
 * The mutual TLS 1.3 between the nodes of a zone: both sides present a certificate of the zone, and
 * the client verifies that the server's names the dialled address. Certificates of other zones are
 * rejected.
 */
final class MutualTls implements SSLEngineProvider {
  private static final String[] PROTOCOLS = {"TLSv1.3"};

  private final SSLContext context;
  private final Predicate<SSLSession> ofZone;

  /** Accepts the nodes of this node's zone, for as long as the gate admits them. */
  MutualTls(NodeTls tls, PeerGate gate) {
    this.context = RevocableTls.ofMembers(tls, gate);
    var zone = tls.name().zone();
    this.ofZone =
        session -> NodeTls.peer(session).filter(name -> name.zone().equals(zone)).isPresent();
  }

  @Override
  public SSLEngine createServerSSLEngine(String hostname, int port) {
    var engine = context.createSSLEngine(hostname, port);
    engine.setUseClientMode(false);
    engine.setEnabledProtocols(PROTOCOLS);
    engine.setNeedClientAuth(true);
    return engine;
  }

  @Override
  public SSLEngine createClientSSLEngine(String hostname, int port) {
    var engine = context.createSSLEngine(hostname, port);
    engine.setUseClientMode(true);
    engine.setSSLParameters(NodeTls.clientParameters());
    return engine;
  }

  @Override
  public Option<Throwable> verifyClientSession(String hostname, SSLSession session) {
    return verified(session);
  }

  @Override
  public Option<Throwable> verifyServerSession(String hostname, SSLSession session) {
    return verified(session);
  }

  private Option<Throwable> verified(SSLSession session) {
    return ofZone.test(session)
        ? Option.empty()
        : Option.apply(new SSLException("the certificate belongs to no node of this zone"));
  }
}
