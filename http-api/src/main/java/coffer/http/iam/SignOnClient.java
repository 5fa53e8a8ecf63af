package coffer.http.iam;

import coffer.http.auth.oidc.ClientRegistration;

/**
 * The client as which the node calls the provider for one sign-in. Only the client that got a
 * refresh token can use it, and the node stores nothing, so the device client's tokens have a mark.
 *
 * @param onlyForDevices whether it is {@link SignOnSettings#deviceClient}
 */
record SignOnClient(ClientRegistration registration, boolean onlyForDevices) {
  private static final String MARK = "coffer-device:";

  static SignOnClient forBrowser(SignOnSettings settings) {
    return new SignOnClient(settings.client(), false);
  }

  static SignOnClient forDevice(SignOnSettings settings) {
    return settings
        .deviceClient()
        .map(own -> new SignOnClient(own, true))
        .orElseGet(() -> forBrowser(settings));
  }

  /** The client that has {@link #marked} a refresh token. */
  static SignOnClient holding(String refreshToken, SignOnSettings settings) {
    return refreshToken.startsWith(MARK) ? forDevice(settings) : forBrowser(settings);
  }

  /** RFC 8628 has no PKCE, but Keycloak demands it in all flows of a client that must use it. */
  boolean usesPkce() {
    return !onlyForDevices;
  }

  String marked(String refreshToken) {
    return onlyForDevices ? MARK + refreshToken : refreshToken;
  }

  static String unmarked(String refreshToken) {
    return refreshToken.startsWith(MARK) ? refreshToken.substring(MARK.length()) : refreshToken;
  }
}
