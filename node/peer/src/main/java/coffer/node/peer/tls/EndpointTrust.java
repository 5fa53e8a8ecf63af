package coffer.node.peer.tls;

import coffer.trust.Authorities;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The trust manager of clients that connect to the S3 port of nodes: trusts the cluster's own
 * authority and some others. The cluster's authority certifies only its nodes, so any name or
 * address may lead to them; other certificates must name the host.
 */
final class EndpointTrust extends X509ExtendedTrustManager {
  private final X509ExtendedTrustManager cluster;
  private final Supplier<X509ExtendedTrustManager> others;

  EndpointTrust(X509Certificate authority, Supplier<X509ExtendedTrustManager> others) {
    this.others = others;
    cluster = Authorities.only(List.of(authority));
  }

  private boolean isOfCluster(X509Certificate[] chain, String type) {
    try {
      cluster.checkServerTrusted(chain, type);
      return true;
    } catch (CertificateException ofAnother) {
      return false;
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    if (!isOfCluster(chain, type)) {
      others.get().checkServerTrusted(chain, type, socket);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    if (!isOfCluster(chain, type)) {
      others.get().checkServerTrusted(chain, type, engine);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    if (!isOfCluster(chain, type)) {
      others.get().checkServerTrusted(chain, type);
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    throw notAServer();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    throw notAServer();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw notAServer();
  }

  private static CertificateException notAServer() {
    return new CertificateException("this trust manager is for clients only");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return Stream.of(cluster, others.get())
        .flatMap(each -> Stream.of(each.getAcceptedIssuers()))
        .toArray(X509Certificate[]::new);
  }
}
