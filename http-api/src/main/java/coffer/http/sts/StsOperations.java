package coffer.http.sts;

import coffer.http.authentication.TemporaryCredentials;
import coffer.http.identity.ConfiguredIdentities;
import coffer.http.identity.Identities;
import coffer.http.identity.IssuingKey;
import coffer.http.identity.TemporaryTicket.Kind;
import coffer.http.sigv4.SignedRequest;
import coffer.http.wire.S3Request;
import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.Fields;
import coffer.iam.operation.IamParameters;
import coffer.iam.operation.IamService;
import coffer.iam.operation.Tags;
import coffer.iam.record.Identity;
import coffer.policy.AccessRequest;
import coffer.policy.Decision;
import coffer.policy.IdentityPolicies;
import coffer.policy.Principal;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The operations of STS, except GetCallerIdentity. They issue temporary credentials, which no node
 * stores.
 */
public final class StsOperations {
  /** The operation that is called without a signature. */
  public static final String UNSIGNED = "AssumeRoleWithWebIdentity";

  private static final int USER_SECONDS_DEFAULT = 43_200;
  private static final int USER_SECONDS_MAX = 129_600;
  private static final int ROOT_SECONDS_MAX = 3600;

  private final IamService iam;
  private final CredentialIssuer issuer;
  private final WebIdentityExchange exchange;
  private final Clock clock;
  private final String region;
  private final Identities identities;

  /** Operations whose credentials outlive the access key of a root user who asked for them. */
  public StsOperations(
      IamService iam, TemporaryCredentials credentials, Clock clock, String region) {
    this(iam, credentials, clock, region, new ConfiguredIdentities(List.of()));
  }

  public StsOperations(
      IamService iam,
      TemporaryCredentials credentials,
      Clock clock,
      String region,
      Identities identities) {
    this.identities = identities;
    this.iam = iam;
    this.issuer = new CredentialIssuer(iam, credentials, clock);
    this.exchange = new WebIdentityExchange(iam, issuer, clock, region);
    this.clock = clock;
    this.region = region;
  }

  /** An operation for a caller with a verified signature. */
  @FunctionalInterface
  public interface Operation {
    /** Fails with IamException. */
    Fields perform(Principal caller, S3Request request, IamParameters parameters);
  }

  /** Finds an operation by its name. */
  public Optional<Operation> operation(String name) {
    return Optional.ofNullable(
        switch (name) {
          case "AssumeRole" -> this::assumeRole;
          case "GetSessionToken" -> this::sessionToken;
          case "GetFederationToken" -> this::federationToken;
          case "GetAccessKeyInfo" -> this::accessKeyInfo;
          default -> null;
        });
  }

  private Fields assumeRole(Principal caller, S3Request request, IamParameters parameters) {
    var arn = parameters.required("RoleArn", 2048);
    var name = CredentialIssuer.sessionName(parameters, "RoleSessionName", 64);
    if (caller.type() == Principal.Type.ROOT) {
      throw new IamException(Code.AccessDenied, "Roles may not be assumed by root accounts.");
    }
    var role = TrustedRole.find(iam, arn).orElseThrow(() -> denied(caller, "sts:AssumeRole", arn));
    var actions =
        Tags.given(parameters).isEmpty()
            ? List.of("sts:AssumeRole")
            : List.of("sts:AssumeRole", "sts:TagSession");
    for (var action : actions) {
      if (!role.admits(asked(action, role.identity(), caller, request, parameters))) {
        throw denied(caller, action, arn);
      }
    }
    boolean chained = caller.type() == Principal.Type.ASSUMED_ROLE;
    int max = chained ? CredentialIssuer.CHAINED_SECONDS_MAX : role.secondsMax();
    return issuer.assumed(role.identity(), name, parameters, max);
  }

  private AccessRequest asked(
      String action, Identity role, Principal caller, S3Request request, IamParameters parameters) {
    var context =
        new StsContext(
            caller, clock.instant(), region, request, parameters, role.account(), role.tags());
    return StsContext.TABLE.request(action, role.arn(), context);
  }

  private static IamException denied(Principal caller, String action, String resource) {
    return new IamException(
        Code.AccessDenied,
        "User: %s is not authorized to perform: %s on resource: %s"
            .formatted(caller.arn(), action, resource));
  }

  /** Temporary credentials cannot prolong themselves. */
  private static void requireLongTerm(Principal caller, String action) {
    if (caller.session().isPresent()) {
      throw new IamException(
          Code.AccessDenied, "Cannot call " + action + " with session credentials");
    }
  }

  /** No policy can revoke the sessions of a root user, so they end with its access key. */
  private @Nullable IssuingKey issuingKey(Principal caller, S3Request request) {
    return SignedRequest.parse(request)
        .filter(signed -> caller.type() == Principal.Type.ROOT)
        .flatMap(signed -> identities.accessKey(signed.accessKeyId()))
        .map(IssuingKey::of)
        .orElse(null);
  }

  private static int userSeconds(Principal caller, IamParameters parameters) {
    int max = caller.type() == Principal.Type.ROOT ? ROOT_SECONDS_MAX : USER_SECONDS_MAX;
    int seconds =
        parameters.number(
            "DurationSeconds",
            Math.min(USER_SECONDS_DEFAULT, max),
            CredentialIssuer.SECONDS_MIN,
            USER_SECONDS_MAX);
    return Math.min(seconds, max);
  }

  private Fields sessionToken(Principal caller, S3Request request, IamParameters parameters) {
    requireLongTerm(caller, "GetSessionToken");
    int seconds = userSeconds(caller, parameters);
    return issuer.issued(
        Kind.SESSION,
        caller.arn(),
        caller.principalId(),
        "",
        seconds,
        parameters,
        issuingKey(caller, request));
  }

  private Fields federationToken(Principal caller, S3Request request, IamParameters parameters) {
    requireLongTerm(caller, "GetFederationToken");
    var name = CredentialIssuer.sessionName(parameters, "Name", 32);
    var arn = "arn:aws:sts::" + caller.account() + ":federated-user/" + name;
    var context =
        new StsContext(
            caller, clock.instant(), region, request, parameters, caller.account(), Map.of());
    var asked = StsContext.TABLE.request("sts:GetFederationToken", arn, context);
    if (IdentityPolicies.decide(asked) != Decision.ALLOW) {
      throw denied(caller, "sts:GetFederationToken", arn);
    }
    int seconds = userSeconds(caller, parameters);
    var user = new Fields().with("FederatedUserId", caller.account() + ":" + name).with("Arn", arn);
    return issuer
        .issued(
            Kind.FEDERATION,
            caller.arn(),
            caller.principalId(),
            name,
            seconds,
            parameters,
            issuingKey(caller, request))
        .with("FederatedUser", user);
  }

  private Fields accessKeyInfo(Principal caller, S3Request request, IamParameters parameters) {
    var id = parameters.required("AccessKeyId", 128);
    var account =
        iam.directory()
            .accessKey(id)
            .map(found -> found.value().account())
            .orElseThrow(
                () -> new IamException(Code.ValidationError, "The access key ID is not known."));
    return new Fields().with("Account", account);
  }

  /**
   * Exchanges the ID token of a configured OpenID Connect provider for credentials of a role. Fails
   * with IamException.
   */
  public CompletionStage<Fields> assumeRoleWithWebIdentity(
      S3Request request, IamParameters parameters) {
    return exchange.exchange(request, parameters);
  }
}
