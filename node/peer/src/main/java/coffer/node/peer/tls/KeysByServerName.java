package coffer.node.peer.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * The key manager of a port that has the operator's certificate for everybody, and that of the
 * cluster's authority for clients that ask for {@link EndpointTls#OWN_NAME}.
 */
final class KeysByServerName extends X509ExtendedKeyManager {
  private final ReloadingKeyManager operator;
  private final ReloadingKeyManager own;

  KeysByServerName(ReloadingKeyManager operator, ReloadingKeyManager own) {
    this.operator = operator;
    this.own = own;
  }

  private ReloadingKeyManager of(@Nullable SSLSession handshake) {
    return handshake instanceof ExtendedSSLSession session
            && session.getRequestedServerNames().contains(EndpointTls.OWN_NAME)
        ? own
        : operator;
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
    return of(engine == null ? null : engine.getHandshakeSession())
        .chooseEngineServerAlias(keyType, issuers, engine);
  }

  @Override
  public @Nullable String chooseServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return of(socket instanceof SSLSocket tls ? tls.getHandshakeSession() : null)
        .chooseServerAlias(keyType, issuers, socket);
  }

  @Override
  public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
    return operator.getServerAliases(keyType, issuers);
  }

  @Override
  public X509Certificate @Nullable [] getCertificateChain(@Nullable String alias) {
    var chain = operator.getCertificateChain(alias);
    return chain == null ? own.getCertificateChain(alias) : chain;
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(@Nullable String alias) {
    var key = operator.getPrivateKey(alias);
    return key == null ? own.getPrivateKey(alias) : key;
  }

  @Override
  public @Nullable String chooseClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return null;
  }

  @Override
  public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
    return null;
  }
}
