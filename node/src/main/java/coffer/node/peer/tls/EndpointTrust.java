package coffer.node.peer.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The trust manager of clients that connect to the S3 port of nodes: trusts the cluster's own
 * authority and Java's default ones. The cluster's authority certifies only its nodes, so any name
 * or address may lead to them; other certificates must name the host.
 */
final class EndpointTrust extends X509ExtendedTrustManager {
  private final X509ExtendedTrustManager cluster;
  private final X509ExtendedTrustManager java;

  EndpointTrust(X509Certificate authority) {
    cluster = ofAuthorities(List.of(authority));
    java = ofStore(null);
  }

  /** Trusts only certificates that one of the authorities has issued. */
  static X509ExtendedTrustManager ofAuthorities(List<X509Certificate> authorities) {
    try {
      var store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (int index = 0; index < authorities.size(); index++) {
        store.setCertificateEntry("authority-" + index, authorities.get(index));
      }
      return ofStore(store);
    } catch (GeneralSecurityException | IOException e) {
      throw new TlsException("cannot trust the authority", e);
    }
  }

  /** Trusts these authorities and Java's default ones; every certificate must name the host. */
  static X509ExtendedTrustManager besideDefault(List<X509Certificate> authorities) {
    return ofAuthorities(
        Stream.concat(authorities.stream(), Stream.of(ofStore(null).getAcceptedIssuers()))
            .toList());
  }

  /**
   * @param store null for Java's default
   */
  private static X509ExtendedTrustManager ofStore(@Nullable KeyStore store) {
    try {
      var factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(store);
      return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    } catch (GeneralSecurityException e) {
      throw new TlsException("cannot trust the authority", e);
    }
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
      java.checkServerTrusted(chain, type, socket);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    if (!isOfCluster(chain, type)) {
      java.checkServerTrusted(chain, type, engine);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    if (!isOfCluster(chain, type)) {
      java.checkServerTrusted(chain, type);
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
    return Stream.of(cluster, java)
        .flatMap(each -> Stream.of(each.getAcceptedIssuers()))
        .toArray(X509Certificate[]::new);
  }
}
