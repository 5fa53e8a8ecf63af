package coffer.http.iam;

import coffer.http.auth.TemporaryCredentials;
import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.Fields;
import coffer.iam.operation.IamService;
import coffer.leniency.Leniency;
import coffer.policy.Decision;
import coffer.policy.PolicyEvaluator;
import coffer.policy.Principal;
import coffer.policy.Verdict;
import coffer.store.identity.Identities;
import coffer.store.identity.IssuingKey;
import coffer.store.identity.TemporaryTicket.Kind;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The operations of STS, except GetCallerIdentity. They issue temporary credentials, which no node
 * stores.
 */
public final class StsOperations {
  /** The operation that is called without a signature. */
  public static final String UNSIGNED = "AssumeRoleWithWebIdentity";

  private static final Pattern TEMPORARY_ID = Pattern.compile("ASIA[A-Z0-9]{16}");

  private final IamService iam;
  private final TemporaryCredentials credentials;
  private final CredentialIssuer issuer;
  private final WebIdentityExchange exchange;
  private final Clock clock;
  private final String region;
  private final Identities identities;

  public StsOperations(
      IamService iam,
      TemporaryCredentials credentials,
      Clock clock,
      String region,
      Identities identities) {
    this(iam, credentials, clock, region, identities, Optional.empty());
  }

  public StsOperations(
      IamService iam,
      TemporaryCredentials credentials,
      Clock clock,
      String region,
      Identities identities,
      Optional<SignOnSettings> signOn) {
    this.identities = identities;
    this.iam = iam;
    this.credentials = credentials;
    this.issuer = new CredentialIssuer(iam, credentials, clock);
    this.exchange = new WebIdentityExchange(iam, issuer, clock, region, signOn);
    this.clock = clock;
    this.region = region;
  }

  /** Finds an operation that needs a signature. It fails with IamException. */
  Optional<Function<StsCall, Fields>> signed(String name) {
    Function<StsCall, Fields> operation =
        switch (name) {
          case "AssumeRole" -> this::assumeRole;
          case "GetSessionToken" -> this::sessionToken;
          case "GetFederationToken" -> this::federationToken;
          case "GetAccessKeyInfo" -> this::accessKeyInfo;
          default -> null;
        };
    return Optional.ofNullable(operation)
        .map(
            found ->
                call -> {
                  SessionRestrictions.requireSts(call.principal(), name);
                  return found.apply(call);
                });
  }

  private Fields assumeRole(StsCall call) {
    var caller = call.principal();
    var role = TrustedRole.of(iam, call.parameters().required("RoleArn", 2048));
    role.identity().ifPresent(call.signIn()::role);
    var session = SessionRequest.ofAssumeRole(call.parameters(), caller);
    call.signIn().parameter("incomingTransitiveTags", SessionTags.passedOnBy(caller).values());
    if (caller.type() == Principal.Type.ROOT) {
      throw new IamException(Code.AccessDenied, "Roles may not be assumed by root accounts.");
    }
    var context = context(call, session, Optional.of(role));
    for (var action : session.actions("AssumeRole")) {
      require(role.evaluate(context.asking(action, role.arn())));
    }
    boolean chained = caller.type() == Principal.Type.ASSUMED_ROLE;
    var key = credentials.origin(call.caller()).filter(_ -> endsWithKey(call));
    return issuer.ofRole(role.identity().orElseThrow(), session, chained, key.orElse(null));
  }

  private Fields sessionToken(StsCall call) {
    var session = SessionRequest.ofSessionToken(call.parameters());
    return issuer.ofUser(Kind.SESSION, call.principal(), session, issuingKey(call));
  }

  private Fields federationToken(StsCall call) {
    var account = call.principal().account();
    var session = SessionRequest.ofFederationToken(call.parameters());
    var arn = "arn:aws:sts::" + account + ":federated-user/" + session.name();
    var context = context(call, session, Optional.empty());
    for (var action : session.actions("GetFederationToken")) {
      require(PolicyEvaluator.evaluate(context.asking(action, arn)));
    }
    var user =
        new Fields().with("FederatedUserId", account + ":" + session.name()).with("Arn", arn);
    return issuer
        .ofUser(Kind.FEDERATION, call.principal(), session, issuingKey(call))
        .with("FederatedUser", user);
  }

  /** It needs no permission, but a policy can deny it. */
  private Fields accessKeyInfo(StsCall call) {
    var id = call.parameters().required("AccessKeyId", 128);
    var context = context(call, SessionRequest.NONE, Optional.empty());
    var verdict = PolicyEvaluator.evaluate(context.asking("sts:GetAccessKeyInfo", "*"));
    if (verdict.decision() == Decision.DENY) {
      require(verdict);
    }
    var account =
        iam.directory()
            .accessKey(id)
            .map(found -> found.value().account())
            .or(() -> accountOfTemporaryKey(id, call))
            .orElseThrow(() -> unknownKey(id));
    return new Fields().with("Account", account);
  }

  private static IamException unknownKey(String id) {
    var advice =
        TEMPORARY_ID.matcher(id).matches()
            ? " If CreateSession or a release before 0.5.0 has issued it, ask its holder."
            : "";
    return new IamException(Code.ValidationError, "The access key ID is not known." + advice);
  }

  /**
   * The ID of a temporary key is stored nowhere, so each account's code is tried. The IDs of
   * earlier releases and of directory buckets' sessions have none. Their account is known only if
   * the key has signed this request, or if the store has no other account.
   */
  private Optional<String> accountOfTemporaryKey(String id, StsCall call) {
    if (!TEMPORARY_ID.matcher(id).matches()) {
      return Optional.empty();
    }
    var own = call.principal().account();
    var accounts = iam.directory().accounts().known().ids();
    if (id.equals(call.caller().accessKeyId()) || accounts.stream().allMatch(own::equals)) {
      return Optional.of(own);
    }
    var matching = accounts.stream().filter(one -> credentials.isOfAccount(id, one)).toList();
    return matching.size() == 1 ? Optional.of(matching.getFirst()) : Optional.empty();
  }

  private StsContext context(StsCall call, SessionRequest session, Optional<TrustedRole> role) {
    return new StsContext(call.principal(), clock.instant(), region, call.request(), session, role);
  }

  private static void require(Verdict verdict) {
    if (verdict instanceof Verdict.Denied denied) {
      throw new IamException(Code.AccessDenied, denied.message());
    }
  }

  private static boolean endsWithKey(StsCall call) {
    return call.request().strictness().allows(Leniency.SESSIONS_END_WITH_KEY);
  }

  /**
   * Even in strict mode, the sessions of a root user end with its access key, since no policy can
   * revoke them. Those of an imported key do as well, since they must not outlast it or escape its
   * policy.
   */
  private @Nullable IssuingKey issuingKey(StsCall call) {
    boolean ends =
        endsWithKey(call)
            || call.principal().type() == Principal.Type.ROOT
            || mayBeImported(call.caller().accessKeyId());
    return credentials.origin(call.caller()).filter(_ -> ends).orElse(null);
  }

  /** A key that has been deleted meanwhile may have been an imported one. */
  private boolean mayBeImported(String accessKeyId) {
    return iam.directory()
        .accessKey(accessKeyId)
        .map(key -> key.value().terms() != null)
        .orElseGet(() -> identities.accessKey(accessKeyId).isEmpty());
  }

  WebIdentityExchange webIdentities() {
    return exchange;
  }

  CompletionStage<Fields> assumeRoleWithWebIdentity(StsCall call) {
    return exchange.exchange(call);
  }
}
