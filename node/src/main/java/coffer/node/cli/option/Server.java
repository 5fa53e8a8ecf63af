package coffer.node.cli.option;

import coffer.node.admin.AdminClient;
import coffer.node.admin.StatusRoutes;
import coffer.node.client.CaBundle;
import coffer.node.client.S3Access;
import coffer.node.client.SignedClient;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.StartException;
import coffer.node.peer.tls.EndpointTls;
import coffer.node.peer.tls.TlsContexts;
import coffer.outbound.OutboundClient;
import java.net.URI;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;

/**
 * The S3 port of a node, as options and the settings of the AWS CLI name it. An option takes
 * precedence over a variable, and a variable over a profile that no option names.
 *
 * @param environment the variables of the process
 * @param folder gives the certificate authority of its cluster
 */
record Server(
    Optional<String> url,
    Optional<String> profile,
    Optional<Path> caBundle,
    Map<String, String> environment,
    FolderOptions folder) {
  private static final String ENDPOINT = "AWS_ENDPOINT_URL";
  private static final List<String> ENDPOINTS = List.of(ENDPOINT, "AWS_ENDPOINT_URL_S3");
  private static final String PROFILE = "AWS_PROFILE";
  private static final String CA_BUNDLE = "AWS_CA_BUNDLE";
  private static final Pattern LOOPBACK =
      Pattern.compile("https?://(127\\.[0-9.]+|\\[::1]|([a-z0-9.-]+\\.)?localhost)(:[0-9]+)?/?");

  /** Whether a variable is set that the operator may expect to lead to another machine. */
  boolean isElsewhereByVariables() {
    return !environment.getOrDefault(PROFILE, "").isBlank()
        || ENDPOINTS.stream()
            .map(name -> environment.getOrDefault(name, ""))
            .anyMatch(value -> !value.isBlank() && !LOOPBACK.matcher(value).matches());
  }

  /** Returns another node of the same store. */
  Server at(String other) {
    return new Server(Optional.of(other), profile, caBundle, environment, folder);
  }

  boolean isNamed() {
    return url.isPresent() || S3Access.anonymous(variables()).endpoint().isPresent();
  }

  URI endpoint() {
    return url.map(Server::parse)
        .or(() -> S3Access.anonymous(variables()).endpoint())
        .orElseThrow(
            () ->
                new StartException(
                    "name the server with --url, AWS_ENDPOINT_URL, or endpoint_url in the AWS"
                        + " profile; or a node on this machine with --data"));
  }

  boolean hasTls() {
    return "https".equalsIgnoreCase(endpoint().getScheme());
  }

  /** Signs only for a node that asks for it, so that no credentials are needed otherwise. */
  ClusterStatus status() {
    var trust = trust(folder::authority);
    return StatusPage.askIfOpen(endpoint(), trust)
        .orElseGet(
            () -> {
              try (var admin = AdminClient.of(signed(trust))) {
                return admin.call(StatusRoutes.STATUS);
              }
            });
  }

  boolean isReady() {
    return StatusPage.isReady(endpoint(), trust(folder::authority));
  }

  /** Reads no data folder unless one is named: the caller may be a tenant on a node's machine. */
  SignedClient signed() {
    return signed(trust(() -> folder.isGiven() ? folder.authority() : Optional.empty()));
  }

  /** For a node of the folder's cluster, whose own certificate fits any address. */
  SignedClient signedWithinCluster() {
    return signed(trust(folder::authority), EndpointTls.OWN_NAME);
  }

  private SignedClient signed(Optional<SSLContext> trust, SNIServerName... names) {
    return SignedClient.of(
        S3Access.ofProcess(variables()), () -> OutboundClient.pooled(trust, names));
  }

  /** Fails for a missing endpoint, and so before any search for credentials. */
  private Optional<SSLContext> trust(Supplier<Optional<X509Certificate>> ofCluster) {
    if (!hasTls()) {
      return Optional.empty();
    }
    var bundle = S3Access.anonymous(variables()).authorities();
    return ofCluster
        .get()
        .map(
            cluster ->
                bundle.isEmpty()
                    ? TlsContexts.trusting(cluster)
                    : TlsContexts.trusting(cluster, bundle.get().trust()))
        .or(() -> bundle.map(CaBundle::context));
  }

  /** Returns the variables under which the AWS CLI would do what the options say. */
  private Map<String, String> variables() {
    var variables = new HashMap<>(environment);
    if (profile.isPresent()) {
      variables.remove("AWS_ACCESS_KEY_ID");
      variables.put(PROFILE, profile.get());
      var own = S3Access.anonymous(Map.of(PROFILE, profile.get()));
      if (own.endpoint().isPresent()) {
        ENDPOINTS.forEach(variables::remove);
        variables.put("AWS_REGION", own.region());
        own.authorities().ifPresent(_ -> variables.remove(CA_BUNDLE));
      }
    }
    if (url.isPresent()) {
      ENDPOINTS.forEach(variables::remove);
      variables.put(ENDPOINT, parse(url.get()).toString());
    }
    caBundle.ifPresent(file -> variables.put(CA_BUNDLE, file.toString()));
    return variables;
  }

  private static URI parse(String url) {
    try {
      var uri = URI.create(url);
      if (uri.getHost() != null && String.valueOf(uri.getScheme()).matches("(?i)https?")) {
        return uri;
      }
    } catch (IllegalArgumentException malformed) {
      // Refused below.
    }
    throw new StartException("--url needs a URL, not " + url.replaceAll("[^/]*@", ""));
  }
}
