package coffer.node.cli.login;

import coffer.node.client.CaBundle;
import coffer.node.client.RemoteFailure;
import coffer.node.config.StartException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A person's sign-in to one server. Calls fail with StartException or RemoteFailure. */
public final class Login {
  /** The AWS CLI asks again before each request once credentials have 15 minutes left. */
  private static final Duration RENEWAL = Duration.ofMinutes(16);

  private static final Duration USABLE = Duration.ofSeconds(30);

  private final URI endpoint;
  private final Optional<CaBundle> authorities;
  private final LoginCache cache;
  private final PrintStream out;

  /**
   * @param out for what the person reads
   */
  public Login(URI server, Optional<CaBundle> authorities, Path home, PrintStream out) {
    if (server.getRawPath().length() > 1
        || server.getRawQuery() != null
        || server.getRawUserInfo() != null) {
      throw new StartException(
          "the URL of " + server.getHost() + " must have only a scheme, a host and a port");
    }
    var origin = server.getScheme() + "://" + server.getRawAuthority();
    this.endpoint = URI.create(origin.toLowerCase(Locale.ROOT));
    this.authorities = authorities;
    this.cache = LoginCache.of(home, endpoint);
    this.out = out;
  }

  /**
   * Signs in, and tells how to use the result.
   *
   * @param role a name or an ARN
   * @param chooser picks among the ARNs of several roles, if none is given
   */
  public void signIn(
      Flow flow, Optional<String> role, Function<List<String>, Optional<String>> chooser) {
    var server = SignOnServer.of(endpoint, authorities);
    var offer = new Flows(server, out).run(flow);
    var arns = offer.roles().stream().map(Offer.Role::arn).toList();
    boolean several = arns.size() > 1;
    var chosen = offer.role(role.or(() -> several ? chooser.apply(arns) : Optional.empty()));
    var issued = server.assume(offer, chosen);
    cache.locked(() -> save(offer, chosen.arn(), issued));
    out.printf("Signed in as %s, with the role %s.%n", offer.name(), chosen.arn());
    if (offer.refreshToken().isEmpty()) {
      out.printf("The provider gave no refresh token: sign in again at %s.%n", issued.expiration());
    }
    out.print(profile(offer.region(), several ? " --role " + chosen.arn() : ""));
  }

  private SavedLogin save(Offer offer, String role, RoleCredentials issued) {
    var others =
        cache
            .read()
            .filter(earlier -> offer.subject().equals(earlier.subject()))
            .map(SavedLogin::credentials)
            .orElse(Map.of());
    var login =
        new SavedLogin(offer.subject(), offer.refreshToken().orElse(null), role, others)
            .with(role, issued);
    cache.write(login);
    return login;
  }

  private String profile(String region, String options) {
    var bundle = authorities.map(given -> given.file().toAbsolutePath());
    return """
    To use it, put this into ~/.aws/config, once, and run aws --profile coffer:

    [profile coffer]
    region = %s
    endpoint_url = %s
    %scredential_process = coffer login --credential-process --endpoint %s%s%s
    """
        .formatted(
            region,
            endpoint,
            bundle.map(file -> "ca_bundle = " + file + "\n").orElse(""),
            endpoint,
            bundle.map(file -> " --ca-bundle \"" + file + "\"").orElse(""),
            options);
  }

  /**
   * Returns credentials for a {@code credential_process}, renewed if that is due. Never waits for a
   * person.
   *
   * @param role a name or an ARN; empty for the one of the sign-in
   */
  public String credentials(Optional<String> role) {
    return lasting(saved(), role, RENEWAL)
        .orElseGet(() -> cache.locked(() -> renewedOrLast(role)))
        .forProcess();
  }

  private static Optional<RoleCredentials> lasting(
      SavedLogin login, Optional<String> role, Duration time) {
    return login.of(role.orElse(login.role())).filter(known -> known.outlast(time));
  }

  private SavedLogin saved() {
    return cache.read().orElseThrow(() -> signInAgain("not signed in"));
  }

  private RoleCredentials renewedOrLast(Optional<String> role) {
    // Another process may have renewed them meanwhile.
    var login = saved();
    try {
      return lasting(login, role, RENEWAL).orElseGet(() -> renewed(login, role));
    } catch (RemoteFailure | StartException failed) {
      return lasting(login, role, USABLE).orElseThrow(() -> failed);
    }
  }

  private RoleCredentials renewed(SavedLogin login, Optional<String> role) {
    var token = login.refreshToken();
    if (token == null) {
      throw signInAgain("no current credentials" + role.map(name -> " for " + name).orElse(""));
    }
    try {
      var server = SignOnServer.of(endpoint, authorities);
      var offer = Offer.of(server.call("Redeem", Map.of("RefreshToken", token)));
      var next = login.withRefreshToken(offer.refreshToken().orElse(token));
      // At once, as the provider may have retired the old one.
      cache.write(next);
      var chosen = offer.role(Optional.of(role.orElse(login.role())));
      var issued = server.assume(offer, chosen);
      cache.write(next.with(chosen.arn(), issued));
      return issued;
    } catch (RemoteFailure failed) {
      throw failed.code().equals("IDPRejectedClaim")
          ? signInAgain("the sign-in has ended (" + failed.getMessage() + ")")
          : failed;
    }
  }

  private StartException signInAgain(String reason) {
    return new StartException(reason + ": run coffer login --endpoint " + endpoint);
  }

  /** Deletes what is kept, and has the provider revoke the refresh token. */
  public void signOut() {
    var login =
        cache.locked(
            () -> {
              var last = cache.read();
              cache.delete();
              return last;
            });
    out.println(login.isPresent() ? "Signed out of " + endpoint + "." : "Not signed in.");
    login.map(SavedLogin::refreshToken).ifPresent(this::revoke);
  }

  private void revoke(String token) {
    try {
      var server = SignOnServer.of(endpoint, authorities);
      var result = server.call("Revoke", Map.of("RefreshToken", token));
      if (!SignOnServer.text(result, "Revoked").equals("true")) {
        out.println("The refresh token is deleted here, but the provider cannot revoke it.");
      }
    } catch (RemoteFailure failed) {
      throw new StartException(
          "the refresh token is deleted here, but was not revoked: " + failed.getMessage());
    }
  }
}
