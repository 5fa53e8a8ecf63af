package coffer.node.peer.tls;

import coffer.outbound.Authorities;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The trust manager between nodes: trusts certificates of the cluster's authority that name a node
 * of the cluster. The endpoint's certificate, from the same authority, names none.
 */
public final class NodeTrust extends X509ExtendedTrustManager {
  private final String cluster;
  private final X509ExtendedTrustManager authority;
  private final Predicate<String> fenced;

  /**
   * @param cluster the cluster's id
   */
  public NodeTrust(X509Certificate authority, String cluster) {
    this(Authorities.only(List.of(authority)), cluster, nodeId -> false);
  }

  private NodeTrust(X509ExtendedTrustManager authority, String cluster, Predicate<String> fenced) {
    this.cluster = cluster;
    this.authority = authority;
    this.fenced = fenced;
  }

  /** A copy that also refuses the nodes with these ids. */
  NodeTrust without(Predicate<String> nodeIds) {
    return new NodeTrust(authority, cluster, nodeIds);
  }

  private void requireNode(X509Certificate[] chain) throws CertificateException {
    var name = NodeName.of(chain[0]);
    if (name.isEmpty() || !name.get().cluster().equals(cluster)) {
      throw new CertificateException("not the certificate of a node of this cluster");
    }
    if (fenced.test(name.get().node())) {
      throw new CertificateException("the node is fenced");
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    authority.checkClientTrusted(chain, type, socket);
    requireNode(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    authority.checkClientTrusted(chain, type, engine);
    requireNode(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    authority.checkClientTrusted(chain, type);
    requireNode(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    authority.checkServerTrusted(chain, type, socket);
    requireNode(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    authority.checkServerTrusted(chain, type, engine);
    requireNode(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    authority.checkServerTrusted(chain, type);
    requireNode(chain);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return authority.getAcceptedIssuers();
  }
}
