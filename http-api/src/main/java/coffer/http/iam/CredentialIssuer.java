package coffer.http.iam;

import coffer.http.auth.TemporaryCredentials;
import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.Fields;
import coffer.iam.operation.IamService;
import coffer.iam.record.Identity;
import coffer.policy.Principal;
import coffer.store.identity.IssuingKey;
import coffer.store.identity.TemporaryTicket;
import coffer.store.identity.TemporaryTicket.Kind;
import java.time.Clock;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The issuer of temporary credentials for a session that has been authorized. */
final class CredentialIssuer {
  private static final int ROLE_SECONDS_DEFAULT = 3600;
  private static final int CHAINED_SECONDS_MAX = 3600;
  private static final int USER_SECONDS_DEFAULT = 43_200;
  private static final int ROOT_SECONDS_MAX = 3600;

  private final IamService iam;
  private final TemporaryCredentials credentials;
  private final Clock clock;

  /** The user or role whose permissions a session has. */
  private record Issuer(String account, String arn, String id, @Nullable IssuingKey key) {}

  CredentialIssuer(IamService iam, TemporaryCredentials credentials, Clock clock) {
    this.iam = iam;
    this.credentials = credentials;
    this.clock = clock;
  }

  /**
   * Issues the credentials of a session of a role.
   *
   * @param chained whether the session of another role asks
   * @param key the access key that they end with, if any
   */
  Fields ofRole(Identity role, SessionRequest session, boolean chained, @Nullable IssuingKey key) {
    int seconds = session.seconds().orElse(ROLE_SECONDS_DEFAULT);
    if (chained && seconds > CHAINED_SECONDS_MAX) {
      throw new IamException(
          Code.ValidationError,
          "The requested DurationSeconds exceeds the 1 hour session limit for roles assumed by role"
              + " chaining.");
    }
    if (seconds > Objects.requireNonNull(role.role()).sessionSecondsMax()) {
      throw new IamException(
          Code.ValidationError,
          "The requested DurationSeconds exceeds the MaxSessionDuration set for this role.");
    }
    var arn =
        "arn:aws:sts::%s:assumed-role/%s/%s".formatted(role.account(), role.name(), session.name());
    var user =
        new Fields().with("AssumedRoleId", role.id() + ":" + session.name()).with("Arn", arn);
    var issuer = new Issuer(role.account(), role.arn(), role.id(), key);
    return issued(Kind.ROLE, issuer, session, seconds)
        .with("AssumedRoleUser", user)
        .with("SourceIdentity", session.sourceIdentity());
  }

  /**
   * Issues the credentials of GetSessionToken or GetFederationToken.
   *
   * @param key the access key that they end with, if any
   */
  Fields ofUser(Kind kind, Principal user, SessionRequest session, @Nullable IssuingKey key) {
    int asked = session.seconds().orElse(USER_SECONDS_DEFAULT);
    int seconds = user.type() == Principal.Type.ROOT ? Math.min(asked, ROOT_SECONDS_MAX) : asked;
    return issued(
        kind, new Issuer(user.account(), user.arn(), user.principalId(), key), session, seconds);
  }

  private Fields issued(Kind kind, Issuer issuer, SessionRequest session, int seconds) {
    if (!iam.directory().accounts().known().isActive(issuer.account())) {
      throw new IamException(Code.AccessDenied, "Account " + issuer.account() + " is suspended.");
    }
    session.policies().requireIn(iam.directory(), issuer.account());
    long now = clock.millis();
    var ticket =
        new TemporaryTicket(
            kind,
            credentials.newAccessKeyId(issuer.account()),
            issuer.arn(),
            issuer.id(),
            session.name(),
            now,
            now / 1000 * 1000 + seconds * 1000L,
            session.policies().inline(),
            session.policies().arns(),
            session.tags().values(),
            issuer.key(),
            session.tags().transitiveKeys(),
            session.sourceIdentity().orElse(null),
            session.claims());
    var made =
        credentials
            .issue(ticket)
            .orElseThrow(
                () ->
                    new IamException(
                        Code.PackedPolicyTooLarge,
                        "Packed size of session policies and tags exceeds the allotted space."));
    var answer =
        new Fields()
            .with(
                "Credentials",
                new Fields()
                    .with("AccessKeyId", ticket.accessKeyId())
                    .with("SecretAccessKey", made.secret())
                    .with("SessionToken", made.token())
                    .with("Expiration", Instant.ofEpochMilli(ticket.expiresMillis())));
    return session.policies().isEmpty() && ticket.tags().isEmpty()
        ? answer
        : answer.with("PackedPolicySize", made.packedPercent());
  }
}
