package coffer.http.auth.oidc;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import com.nimbusds.jose.util.JSONObjectUtils;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a provider's discovery document says about signing in. The endpoints of an HTTPS provider
 * are HTTPS, too.
 *
 * @param offlineAccess whether it knows the scope {@code offline_access}
 * @param basicAuthentication whether a client's secret goes into a header, and not into the form
 */
public record ProviderMetadata(
    String authorizationEndpoint,
    String tokenEndpoint,
    Optional<String> deviceEndpoint,
    Optional<String> revocationEndpoint,
    boolean offlineAccess,
    boolean basicAuthentication) {

  /**
   * @param issuer without a slash at its end
   * @throws IamException IDPCommunicationError
   */
  static ProviderMetadata parse(String json, String issuer) {
    Map<String, Object> members;
    try {
      members = JSONObjectUtils.parse(json);
    } catch (ParseException notOne) {
      throw unusable("is not a JSON object");
    }
    if (!(members.get("issuer") instanceof String named)
        || !HttpKeySource.withoutSlash(named).equals(issuer)) {
      throw unusable("names the issuer %s, not %s".formatted(members.get("issuer"), issuer));
    }
    var methods = "token_endpoint_auth_methods_supported";
    return new ProviderMetadata(
        required(members, "authorization_endpoint", issuer),
        required(members, "token_endpoint", issuer),
        endpoint(members, "device_authorization_endpoint", issuer),
        endpoint(members, "revocation_endpoint", issuer),
        lists(members, "scopes_supported", "offline_access"),
        lists(members, methods, "client_secret_basic")
            || !lists(members, methods, "client_secret_post"));
  }

  private static boolean lists(Map<String, Object> members, String name, String value) {
    return members.get(name) instanceof List<?> values && values.contains(value);
  }

  private static String required(Map<String, Object> members, String name, String issuer) {
    return endpoint(members, name, issuer).orElseThrow(() -> unusable("has no valid " + name));
  }

  private static Optional<String> endpoint(
      Map<String, Object> members, String name, String issuer) {
    return members.get(name) instanceof String url && ProviderHttp.mayName(issuer, url)
        ? Optional.of(url)
        : Optional.empty();
  }

  private static IamException unusable(String reason) {
    return new IamException(
        Code.IDPCommunicationError,
        "The discovery document of the identity provider " + reason + ".");
  }
}
