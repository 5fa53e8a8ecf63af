package coffer.http.iam;

import coffer.http.auth.oidc.ClientRegistration;
import java.time.Duration;
import java.util.List;

/**
 * The operator's settings for single sign-on.
 *
 * @param name of the provider, as people know it
 * @param offlineAccess whether the command line asks for a refresh token that outlives the session
 *     at the provider
 * @param account whose policies the mapping names
 * @param roles the ARNs of the roles to offer to those whom their trust policies admit
 * @param duration of a session with mapped policies
 */
public record SignOnSettings(
    String name,
    ClientRegistration client,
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
