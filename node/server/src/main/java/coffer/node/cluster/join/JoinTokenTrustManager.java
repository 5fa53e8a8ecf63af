package coffer.node.cluster.join;

import coffer.node.peer.tls.NodeTrust;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.X509TrustManager;

/**
 * The trust manager of a joining node: trusts every node whose chain contains the authority whose
 * hash is in the token, whatever the node's address.
 */
final class JoinTokenTrustManager implements X509TrustManager {
  private final String clusterId;
  private final byte[] authority;

  JoinTokenTrustManager(String clusterId, JoinToken token) {
    this.clusterId = clusterId;
    this.authority = token.authority();
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    for (var certificate : chain) {
      if (MessageDigest.isEqual(JoinToken.hash(certificate), authority)) {
        new NodeTrust(certificate, clusterId).checkServerTrusted(chain, type);
        return;
      }
    }
    throw new CertificateException("its certificate is not from the token's authority");
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw new CertificateException("this trust manager is for clients only");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
