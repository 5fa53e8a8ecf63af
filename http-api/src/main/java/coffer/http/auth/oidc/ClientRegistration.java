package coffer.http.auth.oidc;

import java.util.Optional;

/**
 * Coffer as a client of an OpenID Connect provider.
 *
 * @param issuer the provider's URL
 * @param secret empty for a public client
 */
public record ClientRegistration(String issuer, String clientId, Optional<String> secret) {
  public ClientRegistration {
    issuer = HttpKeySource.withoutSlash(issuer);
  }

  @Override
  public String toString() {
    return "ClientRegistration[" + clientId + " at " + issuer + "]";
  }
}
