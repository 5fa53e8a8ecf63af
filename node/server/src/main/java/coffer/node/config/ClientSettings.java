package coffer.node.config;

import coffer.http.iam.SignOnSettings;
import coffer.http.server.TrustedProxies;
import coffer.leniency.Strictness;
import coffer.node.peer.tls.OperatorCertificate;
import coffer.policy.Cidr;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How clients reach a node.
 *
 * @param certificate empty for none, or one of the cluster's own authority
 * @param kmsRequiresSigV4 see {@code Gateway.Settings}; empty for true
 * @param signOn empty without single sign-on
 * @param kmsPartsRequireDecrypt see {@code Gateway.Settings}; empty for true
 */
public record ClientSettings(
    Optional<OperatorCertificate> certificate,
    TrustedProxies proxies,
    Optional<Boolean> kmsRequiresSigV4,
    Optional<SignOnSettings> signOn,
    Optional<Boolean> kmsPartsRequireDecrypt,
    Strictness strictness,
    MonitoringSettings monitoring) {
  static final ClientSettings DEFAULT =
      new ClientSettings(
          Optional.empty(),
          TrustedProxies.NONE,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Strictness.LENIENT,
          MonitoringSettings.OPEN);

  static final String CERTIFICATE = "tls-certificate-file";
  static final String KEY = "tls-key-file";
  static final String PROXIES = "trusted-proxies";
  static final String SIGV4 = "kms-requires-sigv4";
  static final String PARTS = "kms-parts-require-decrypt";
  static final String STRICT = "strict";

  private static final String BLOCK = "an IP address or a block of them, such as \"10.0.0.0/8\"";

  /**
   * @throws StartException for an invalid value
   */
  static ClientSettings of(NodeOptions options, SettingsFile file, String account) {
    return new ClientSettings(
        certificate(options, file),
        proxies(options, file),
        file.optionalFlag(SIGV4),
        file.find(SignOnSection.GROUP).map(group -> SignOnSection.settings(group, account)),
        file.optionalFlag(PARTS),
        Strictness.of(file.flag(STRICT) || options.strict()),
        file.find(MonitoringSettings.GROUP)
            .map(MonitoringSettings::of)
            .orElse(MonitoringSettings.OPEN));
  }

  private static Optional<OperatorCertificate> certificate(NodeOptions options, SettingsFile file) {
    var chain = options.certificateFile().or(() -> file.path(CERTIFICATE));
    var key = options.keyFile().or(() -> file.path(KEY));
    if (chain.isPresent() != key.isPresent()) {
      throw new StartException(
          CERTIFICATE + " and " + KEY + " must be set together; they may name the same file");
    }
    if (chain.isPresent() && options.certificateFile().isEmpty() && !options.tls()) {
      var off = file.find("tls").filter(tls -> !tls.flag());
      if (off.isPresent()) {
        throw off.get().invalid("true, since " + CERTIFICATE + " is set");
      }
    }
    return chain
        .map(Path::toAbsolutePath)
        .map(path -> new OperatorCertificate(path, key.orElseThrow().toAbsolutePath()));
  }

  /** Those of the file and of the command line. */
  private static TrustedProxies proxies(NodeOptions options, SettingsFile file) {
    var configured =
        file.find(PROXIES).stream()
            .flatMap(list -> list.list().stream())
            .map(one -> TrustedProxies.block(one.text()).orElseThrow(() -> one.invalid(BLOCK)));
    var given = options.trustedProxies().stream().map(ClientSettings::option);
    return new TrustedProxies(Stream.concat(configured, given).toList());
  }

  private static Cidr option(String text) {
    return TrustedProxies.block(text)
        .orElseThrow(() -> new StartException("--trusted-proxy " + text + ": expected " + BLOCK));
  }
}
