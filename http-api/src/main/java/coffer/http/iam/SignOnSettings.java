package coffer.http.iam;

import coffer.http.auth.oidc.ClientRegistration;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The operator's settings for single sign-on.
 *
 * @param name of the provider, as people know it
 * @param deviceClient for a provider that allows the device flow only to clients of a special type
 * @param offlineAccess whether the command line asks for a refresh token that outlives the session
 *     at the provider
 * @param account whose policies the mapping names
 * @param roles the ARNs of the roles to offer to those whom their trust policies admit
 * @param duration of a session with mapped policies
 */
public record SignOnSettings(
    String name,
    ClientRegistration client,
    Optional<ClientRegistration> deviceClient,
    List<String> scopes,
    boolean offlineAccess,
    String account,
    PolicyMapping mapping,
    List<String> roles,
    Duration duration) {

  public SignOnSettings {
    scopes = List.copyOf(scopes);
    roles = List.copyOf(roles);
  }
}
