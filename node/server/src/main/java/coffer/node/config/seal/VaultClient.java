package coffer.node.config.seal;

import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.UnreachableKeyException;
import coffer.policy.Loopback;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The HTTP API of HashiCorp Vault and OpenBao. Calls block.
 *
 * @param namespace empty for the root namespace
 */
record VaultClient(JsonService service, Secret token, Optional<String> namespace) {
  /** The answer of a standby node that does not forward requests to the active one. */
  private static final int TEMPORARY_REDIRECT = 307;

  /**
   * Sends a request, and follows one redirect, as Vault's own client does.
   *
   * @param path after {@code /v1/}, encoded
   */
  JsonService.Answer post(String path, Map<String, ?> members) {
    var headers = new HashMap<String, String>();
    headers.put("Content-Type", "application/json");
    headers.put("X-Vault-Request", "true");
    headers.put("X-Vault-Token", token.read());
    namespace.ifPresent(name -> headers.put("X-Vault-Namespace", name));
    var base = service.url().getRawPath() == null ? "" : service.url().getRawPath();
    var whole = (base.endsWith("/") ? base : base + "/") + "v1/" + path;
    var body = JsonService.json(members);
    var answer = service.post(whole, headers, body);
    if (answer.status() != TEMPORARY_REDIRECT) {
      return answer;
    }
    var active = active(answer.location().orElse(""));
    var name = service.name() + " (redirected to " + active.getHost() + ")";
    answer =
        new JsonService(name, active, service.authority()).post(active.toString(), headers, body);
    if (answer.status() == TEMPORARY_REDIRECT) {
      throw new UnreachableKeyException(name + " has no active node: it redirects again", null);
    }
    return answer;
  }

  private URI active(String location) {
    URI active;
    try {
      active = URI.create(location);
    } catch (IllegalArgumentException malformed) {
      throw wrongRedirect("to no URL");
    }
    boolean tls = "https".equals(active.getScheme());
    if (active.getHost() == null || !tls && !"http".equals(active.getScheme())) {
      throw wrongRedirect("to no HTTP URL");
    }
    if (!Loopback.mayLeadTo(service.url(), active)) {
      throw wrongRedirect("to " + active.getHost() + " without TLS");
    }
    return active;
  }

  private RootKeyException wrongRedirect(String where) {
    return new RootKeyException(
        service.name() + " redirects " + where + ": correct Vault's api_addr");
  }

  /** The first error of an answer after a colon, fit for one line of a log. */
  static String reason(JsonService.Answer answer) {
    return JsonService.reason(answer.body().path("errors").path(0));
  }
}
