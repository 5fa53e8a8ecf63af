package coffer.http.iam;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.IamParameters;
import coffer.policy.Principal;
import coffer.policy.Principal.TemporarySession;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The session that an operation asks for. It is read once, and both the condition keys and the
 * ticket follow from it, so that policies judge exactly what is issued. The factories fail with
 * IamException.
 *
 * @param name empty with GetSessionToken
 * @param seconds empty for the default
 * @param tags with those that are inherited in a role chain, like {@code sourceIdentity}
 * @param claims the condition keys that the session keeps of an ID token
 */
record SessionRequest(
    String name,
    Optional<Integer> seconds,
    SessionPolicies policies,
    SessionTags tags,
    Optional<String> sourceIdentity,
    Optional<String> externalId,
    Map<String, List<String>> claims) {
  /** For an operation that issues nothing. */
  static final SessionRequest NONE = named("");

  private static final int SECONDS_MIN = 900;
  private static final int ROLE_SECONDS_MAX = 43_200;
  private static final int USER_SECONDS_MAX = 129_600;
  private static final Pattern EXTERNAL_ID = Pattern.compile("[\\w+=,.@:/-]{2,1224}");

  static SessionRequest ofAssumeRole(IamParameters parameters, Principal caller) {
    refuseMfa(parameters);
    if (!parameters.structures("ProvidedContexts").isEmpty()) {
      throw new IamException(
          Code.ValidationError,
          "ProvidedContexts are not supported: there is no context provider.");
    }
    var tags = SessionTags.of(parameters, parameters.list("TransitiveTagKeys"));
    return new SessionRequest(
        name(parameters, "RoleSessionName", 64),
        seconds(parameters, ROLE_SECONDS_MAX),
        SessionPolicies.of(parameters),
        tags.inheriting(SessionTags.passedOnBy(caller)),
        sourceIdentity(parameters, caller),
        externalId(parameters),
        Map.of());
  }

  /** What the parameters say; the rest comes {@linkplain #with from the token}. */
  static SessionRequest ofWebIdentity(IamParameters parameters) {
    return ofWebIdentity(parameters, name(parameters, "RoleSessionName", 64));
  }

  static SessionRequest ofWebIdentity(IamParameters parameters, String name) {
    if (parameters.has("ProviderId")) {
      throw new IamException(
          Code.ValidationError,
          "ProviderId is for access tokens of OAuth 2.0, which are not supported. Leave it out for"
              + " ID tokens of OpenID Connect.");
    }
    return plain(
        name,
        seconds(parameters, ROLE_SECONDS_MAX),
        SessionPolicies.of(parameters),
        SessionTags.NONE);
  }

  static SessionRequest ofFederationToken(IamParameters parameters) {
    return plain(
        name(parameters, "Name", 32),
        seconds(parameters, USER_SECONDS_MAX),
        SessionPolicies.of(parameters),
        SessionTags.of(parameters, List.of()));
  }

  static SessionRequest ofSessionToken(IamParameters parameters) {
    refuseMfa(parameters);
    return plain("", seconds(parameters, USER_SECONDS_MAX), SessionPolicies.NONE, SessionTags.NONE);
  }

  static SessionRequest named(String name) {
    return plain(name, Optional.empty(), SessionPolicies.NONE, SessionTags.NONE);
  }

  private static SessionRequest plain(
      String name, Optional<Integer> seconds, SessionPolicies policies, SessionTags tags) {
    return new SessionRequest(
        name, seconds, policies, tags, Optional.empty(), Optional.empty(), Map.of());
  }

  /** The same with what a provider has signed. */
  SessionRequest with(WebIdentity identity) {
    return new SessionRequest(
        name,
        seconds,
        policies,
        identity.tags(),
        identity.sourceIdentity(),
        externalId,
        identity.sessionKeys());
  }

  SessionRequest withClaim(String key, List<String> values) {
    var all = new HashMap<>(claims);
    all.put(key, values);
    return new SessionRequest(name, seconds, policies, tags, sourceIdentity, externalId, all);
  }

  SessionRequest lastingByDefault(int usual) {
    var lasting = Optional.of(seconds.orElse(usual));
    return new SessionRequest(name, lasting, policies, tags, sourceIdentity, externalId, claims);
  }

  /** The actions that must be allowed: the operation's own, and those of what it sets. */
  List<String> actions(String operation) {
    var actions = new ArrayList<>(List.of("sts:" + operation));
    if (!tags.values().isEmpty()) {
      actions.add("sts:TagSession");
    }
    if (sourceIdentity.isPresent()) {
      actions.add("sts:SetSourceIdentity");
    }
    return actions;
  }

  private static String name(IamParameters parameters, String name, int charsMax) {
    var value = parameters.name(name, charsMax);
    if (value.length() < 2) {
      throw IamParameters.violated(name, "Member must have length greater than or equal to 2");
    }
    return value;
  }

  private static Optional<Integer> seconds(IamParameters parameters, int max) {
    return parameters
        .optional("DurationSeconds")
        .map(given -> parameters.number("DurationSeconds", 0, SECONDS_MIN, max));
  }

  /** Once set, it stays the same along a role chain. */
  private static Optional<String> sourceIdentity(IamParameters parameters, Principal caller) {
    var asked =
        parameters.optional("SourceIdentity").map(given -> name(parameters, "SourceIdentity", 64));
    var inherited = caller.session().flatMap(TemporarySession::sourceIdentity);
    if (asked.isPresent() && inherited.isPresent() && !asked.equals(inherited)) {
      throw new IamException(
          Code.ValidationError, "The source identity is already set for this assume role session");
    }
    return inherited.or(() -> asked);
  }

  private static Optional<String> externalId(IamParameters parameters) {
    var id = parameters.optional("ExternalId");
    if (id.isPresent() && !EXTERNAL_ID.matcher(id.get()).matches()) {
      throw IamParameters.violated(
          "ExternalId", "Member must have 2 to 1224 letters, digits and _+=,.@:/-");
    }
    return id;
  }

  /** Credentials in answer to a code that nobody has checked would pretend a second factor. */
  private static void refuseMfa(IamParameters parameters) {
    if (parameters.has("SerialNumber") || parameters.has("TokenCode")) {
      throw new IamException(
          Code.AccessDenied,
          "MultiFactorAuthentication failed: SerialNumber and TokenCode are not supported, because"
              + " no user has an MFA device.");
    }
  }
}
