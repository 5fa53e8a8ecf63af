package coffer.node.cli.login;

import static coffer.node.cli.login.SignOnServer.text;

import coffer.node.config.StartException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** The two flows of OAuth 2.0 that need a person. */
record Flows(SignOnServer server, PrintStream out) {
  private static final Duration BROWSER_TIME_MAX = Duration.ofMinutes(5);
  private static final long SLOWER_SECONDS = 5;

  Offer run(Flow flow) {
    return switch (flow) {
      case Flow.Browser browser -> inBrowser(browser, Attempt.fresh());
      case Flow.Device _ -> byDevice(Attempt.fresh());
    };
  }

  private Offer inBrowser(Flow.Browser browser, Attempt attempt) {
    var provider = server.call("Describe", Map.of());
    var endpoint = text(provider, "AuthorizationEndpoint");
    if (!endpoint.startsWith("https://") && !endpoint.startsWith("http://")) {
      throw new StartException("the identity provider's address is no web address: " + endpoint);
    }
    try (var redirect = LoopbackRedirect.open(browser.port(), attempt.state())) {
      var query =
          Map.of(
              "response_type", "code",
              "client_id", text(provider, "ClientId"),
              "scope", text(provider, "LastingScope"),
              "redirect_uri", redirect.uri(),
              "state", attempt.state(),
              "nonce", attempt.nonce(),
              "code_challenge", attempt.challenge(),
              "code_challenge_method", "S256");
      var url = endpoint + (endpoint.contains("?") ? "&" : "?") + SignOnServer.encoded(query);
      out.printf("Sign in with %s in a browser on this machine:%n%n", text(provider, "Name"));
      out.printf("  %s%n%n", url);
      if (text(provider, "DeviceFlow").equals("true")) {
        out.println("If this machine has no browser, run coffer login --device.");
      }
      browser.opener().accept(url);
      var form =
          Map.of(
              "Code", redirect.code(BROWSER_TIME_MAX),
              "CodeVerifier", attempt.verifier(),
              "Nonce", attempt.nonce(),
              "RedirectUri", redirect.uri());
      return Offer.of(server.call("Redeem", form));
    }
  }

  /** RFC 8628. */
  private Offer byDevice(Attempt attempt) {
    var begun = server.call("StartDevice", Map.of("CodeChallenge", attempt.challenge()));
    out.printf(
        "Open this address on any device, and enter or confirm the code %s:%n%n  %s%n%n",
        text(begun, "UserCode"), text(begun, "VerificationUri"));
    var end = Instant.now().plusSeconds(Long.parseLong(text(begun, "ExpiresIn")));
    long seconds = Math.max(1, Long.parseLong(text(begun, "Interval")));
    var form = Map.of("DeviceCode", text(begun, "DeviceCode"), "CodeVerifier", attempt.verifier());
    while (Instant.now().isBefore(end)) {
      pause(seconds);
      var result = server.call("Redeem", form);
      var pending = result.childText("Pending");
      if (pending.isEmpty()) {
        return Offer.of(result);
      }
      seconds += pending.get().equals("slow_down") ? SLOWER_SECONDS : 0;
    }
    throw new StartException("the code expired before it was confirmed");
  }

  private static void pause(long seconds) {
    try {
      Thread.sleep(Duration.ofSeconds(seconds));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new StartException("the sign-in was interrupted");
    }
  }
}
