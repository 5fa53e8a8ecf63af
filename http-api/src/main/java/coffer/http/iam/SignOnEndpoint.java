package coffer.http.iam;

import coffer.http.auth.Caller;
import coffer.http.auth.oidc.IdentityToken;
import coffer.http.auth.oidc.ProviderAnswer;
import coffer.http.auth.oidc.ProviderClient;
import coffer.http.auth.oidc.ProviderMetadata;
import coffer.http.error.S3Errors;
import coffer.http.observe.audit.AuditRecords;
import coffer.http.observe.audit.AuditRecords.ErrorDetails;
import coffer.http.observe.audit.AuditRecords.ServiceCall;
import coffer.http.wire.BodyBufferBudget.Sender;
import coffer.http.wire.RawTarget;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.Fields;
import coffer.iam.operation.IamParameters;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The calls by which console and command line get an ID token for AssumeRoleWithWebIdentity. They
 * are unsigned forms, are answered as STS does, and leave no state on the node.
 */
public final class SignOnEndpoint {
  public static final String PATH = "/-/sign-on/";

  private static final int BYTES_MAX = 64 * 1024;
  private static final int TOKEN_CHARS_MAX = 20_000;
  private static final Set<String> WAITING = Set.of("authorization_pending", "slow_down");

  private final SignOnSettings settings;
  private final ProviderClient client;
  private final WebIdentityExchange exchange;
  private final AuditRecords audit;

  /**
   * @param sts with the same settings
   */
  public SignOnEndpoint(
      SignOnSettings settings, StsOperations sts, AuditRecords audit, Clock clock) {
    this.settings = settings;
    this.client = new ProviderClient(settings.client().issuer(), clock);
    this.exchange = sts.webIdentities();
    this.audit = audit;
  }

  /** The failure of every call to a node without the settings. */
  public static IamException absent() {
    return new IamException(
        Code.InvalidAction, "This server has no single sign-on: its setting sign-on is missing.");
  }

  /** Answers a request whose path begins with {@link #PATH}. Fails with IamException. */
  public CompletionStage<S3Response> handle(S3Request request) {
    if (!request.method().equals("POST")) {
      throw new IamException(Code.InvalidAction, "Single sign-on takes only POST.");
    }
    var action = request.rawPath().substring(PATH.length());
    return request
        .entity()
        .collect(BYTES_MAX, Sender.UNVERIFIED)
        .thenApply(body -> new StsCall(new Caller.Anonymous(), request, form(body)))
        .thenCompose(call -> client.metadata().thenCompose(operation(action, call)))
        .thenApply(
            result ->
                new StsAnswer(request).result(action, result).with("Cache-Control", "no-store"));
  }

  private static IamParameters form(byte[] body) {
    var values = new HashMap<String, String>();
    RawTarget.parseQuery(new String(body, StandardCharsets.UTF_8))
        .parameters()
        .forEach(one -> values.putIfAbsent(one.name(), one.value()));
    return new IamParameters(values);
  }

  private Function<ProviderMetadata, CompletionStage<Fields>> operation(
      String action, StsCall call) {
    return switch (action) {
      case "Describe" -> provider -> CompletableFuture.completedFuture(describe(provider));
      case "StartDevice" -> provider -> startDevice(provider, call.parameters());
      case "Redeem" -> provider -> redeem(provider, call);
      case "Revoke" -> provider -> revoke(provider, call.parameters());
      default ->
          throw new IamException(
              Code.InvalidAction, "Single sign-on has Describe, StartDevice, Redeem and Revoke.");
    };
  }

  private Fields describe(ProviderMetadata provider) {
    return new Fields()
        .with("Name", settings.name())
        .with("AuthorizationEndpoint", provider.authorizationEndpoint())
        .with("ClientId", settings.client().clientId())
        .with("Scope", String.join(" ", settings.scopes()))
        .with("LastingScope", lastingScope(provider))
        .with("DeviceFlow", provider.deviceEndpoint().isPresent());
  }

  private String lastingScope(ProviderMetadata provider) {
    boolean offline = settings.offlineAccess() && provider.offlineAccess();
    return String.join(" ", settings.scopes()) + (offline ? " offline_access" : "");
  }

  /** Google calls the address {@code verification_url}, as the drafts of RFC 8628 did. */
  private CompletionStage<Fields> startDevice(ProviderMetadata provider, IamParameters given) {
    var endpoint =
        provider
            .deviceEndpoint()
            .orElseThrow(
                () ->
                    new IamException(
                        Code.InvalidAction, "The identity provider has no device flow."));
    var as = SignOnClient.forDevice(settings);
    var form =
        new HashMap<>(
            Map.of("client_id", as.registration().clientId(), "scope", lastingScope(provider)));
    if (as.usesPkce()) {
      form.put("code_challenge", given.required("CodeChallenge", 128));
      form.put("code_challenge_method", "S256");
    }
    return client
        .post(provider, as.registration(), endpoint, form)
        .thenApply(ProviderAnswer::accepted)
        .thenApply(
            answer ->
                new Fields()
                    .with("DeviceCode", answer.required("device_code"))
                    .with("UserCode", answer.required("user_code"))
                    .with(
                        "VerificationUri",
                        answer
                            .text("verification_uri_complete")
                            .or(() -> answer.text("verification_uri"))
                            .or(() -> answer.text("verification_url"))
                            .orElseGet(() -> answer.required("verification_uri")))
                    .with("ExpiresIn", answer.required("expires_in"))
                    .with("Interval", answer.text("interval").orElse("5")));
  }

  private CompletionStage<Fields> redeem(ProviderMetadata provider, StsCall call) {
    return client
        .post(
            provider,
            clientOf(call.parameters()).registration(),
            provider.tokenEndpoint(),
            grant(call.parameters()))
        .thenCompose(
            answer ->
                answer.error().filter(WAITING::contains).isPresent()
                    ? CompletableFuture.completedFuture(
                        new Fields().with("Pending", answer.error()))
                    : CompletableFuture.completedFuture(answer)
                        .thenCompose(tokens -> offer(call, tokens.accepted()))
                        .whenComplete((_, failure) -> record(call, Optional.ofNullable(failure))));
  }

  private SignOnClient clientOf(IamParameters given) {
    if (given.has("RefreshToken")) {
      return SignOnClient.holding(given.required("RefreshToken", TOKEN_CHARS_MAX), settings);
    }
    return given.has("DeviceCode")
        ? SignOnClient.forDevice(settings)
        : SignOnClient.forBrowser(settings);
  }

  private static String refreshToken(IamParameters given) {
    return SignOnClient.unmarked(given.required("RefreshToken", TOKEN_CHARS_MAX));
  }

  private Map<String, String> grant(IamParameters given) {
    if (given.has("RefreshToken")) {
      return Map.of("grant_type", "refresh_token", "refresh_token", refreshToken(given));
    }
    if (given.has("DeviceCode")) {
      var form = new HashMap<String, String>();
      form.put("grant_type", "urn:ietf:params:oauth:grant-type:device_code");
      form.put("device_code", given.required("DeviceCode", TOKEN_CHARS_MAX));
      if (clientOf(given).usesPkce()) {
        form.put("code_verifier", given.required("CodeVerifier", 128));
      }
      return form;
    }
    given.required("Nonce", 128);
    return Map.of(
        "grant_type", "authorization_code",
        "code", given.required("Code", TOKEN_CHARS_MAX),
        "code_verifier", given.required("CodeVerifier", 128),
        "redirect_uri", given.required("RedirectUri", 2048));
  }

  private CompletionStage<Fields> offer(StsCall call, ProviderAnswer tokens) {
    var text = tokens.required("id_token");
    var token = IdentityToken.parse(text);
    var nonce = call.parameters().optional("Nonce");
    if (nonce.isPresent() && !token.texts("nonce").contains(nonce.get())) {
      throw new IamException(
          Code.InvalidIdentityToken, "The ID Token is from another sign-in: its nonce differs.");
    }
    return exchange
        .offer(call, token)
        .thenApply(
            offer ->
                offer
                    .with("WebIdentityToken", text)
                    .with(
                        "RefreshToken",
                        tokens.text("refresh_token").map(clientOf(call.parameters())::marked)));
  }

  private void record(StsCall call, Optional<Throwable> failure) {
    var error =
        failure
            .map(S3Errors::cause)
            .map(
                cause ->
                    cause instanceof IamException refused
                        ? new ErrorDetails(
                            refused.code().name(), String.valueOf(refused.getMessage()))
                        : new ErrorDetails("InternalFailure", "The sign-in failed."));
    call.signIn().account(settings.account());
    audit.recordServiceCall(
        new ServiceCall("signin.amazonaws.com", "SignOn", call.caller(), call.request()),
        call.signIn(),
        Map.of("grantType", String.valueOf(grant(call.parameters()).get("grant_type"))),
        Optional.empty(),
        error);
  }

  private CompletionStage<Fields> revoke(ProviderMetadata provider, IamParameters given) {
    var token = refreshToken(given);
    if (provider.revocationEndpoint().isEmpty()) {
      return CompletableFuture.completedFuture(new Fields().with("Revoked", false));
    }
    var form = Map.of("token", token, "token_type_hint", "refresh_token");
    return client
        .post(provider, clientOf(given).registration(), provider.revocationEndpoint().get(), form)
        .thenApply(ProviderAnswer::accepted)
        .thenApply(_ -> new Fields().with("Revoked", true));
  }
}
