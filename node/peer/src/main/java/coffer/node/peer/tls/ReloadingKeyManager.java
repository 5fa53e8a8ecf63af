package coffer.node.peer.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * The key manager that uses the latest identity for new handshakes. It keeps the previous one for
 * handshakes in progress: an alias always denotes the same identity.
 */
final class ReloadingKeyManager extends X509ExtendedKeyManager {
  private record Aliased(String alias, TlsIdentity identity) {}

  private record Held(Aliased newest, @Nullable Aliased before, int count) {}

  private final String name;
  private volatile Held held;
  private volatile Runnable onInvalid = () -> {};

  ReloadingKeyManager(TlsIdentity identity) {
    this("node", identity);
  }

  /**
   * @param name sets its aliases apart from those of another manager
   */
  ReloadingKeyManager(String name, TlsIdentity identity) {
    this.name = name;
    this.held = new Held(new Aliased(name + "-0", identity), null, 1);
  }

  TlsIdentity newest() {
    return held.newest.identity;
  }

  /** Sets what runs when a handshake uses a certificate whose dates do not fit the system clock. */
  void onInvalid(Runnable listener) {
    onInvalid = listener;
  }

  synchronized void exchange(TlsIdentity identity) {
    var was = held;
    held = new Held(new Aliased(name + "-" + was.count, identity), was.newest, was.count + 1);
  }

  private @Nullable TlsIdentity of(@Nullable String alias) {
    var now = held;
    if (now.newest.alias.equals(alias)) {
      return now.newest.identity;
    }
    return now.before != null && now.before.alias.equals(alias) ? now.before.identity : null;
  }

  /** OpenSSL's adapter for Java passes pairs of key types, such as EC_EC. */
  private @Nullable String aliasFor(String... keyTypes) {
    var newest = held.newest;
    try {
      newest.identity.certificate().checkValidity();
    } catch (CertificateException outOfDate) {
      onInvalid.run();
    }
    var algorithm = newest.identity.certificate().getPublicKey().getAlgorithm();
    for (var type : keyTypes) {
      if (type.equals(algorithm) || type.startsWith(algorithm + "_")) {
        return newest.alias;
      }
    }
    return null;
  }

  @Override
  public @Nullable String chooseEngineClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
    return aliasFor(keyTypes);
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
    return aliasFor(keyType);
  }

  @Override
  public @Nullable String chooseClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return aliasFor(keyTypes);
  }

  @Override
  public @Nullable String chooseServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return aliasFor(keyType);
  }

  @Override
  public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
    var alias = aliasFor(keyType);
    return alias == null ? null : new String[] {alias};
  }

  @Override
  public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
    return getClientAliases(keyType, issuers);
  }

  @Override
  public X509Certificate @Nullable [] getCertificateChain(@Nullable String alias) {
    var identity = of(alias);
    return identity == null ? null : identity.chain().toArray(X509Certificate[]::new);
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(@Nullable String alias) {
    var identity = of(alias);
    return identity == null ? null : identity.key();
  }
}
