package coffer.http.sts;

import coffer.http.authentication.TemporaryCredentials;
import coffer.http.identity.IssuingKey;
import coffer.http.identity.TemporaryTicket;
import coffer.http.identity.TemporaryTicket.Kind;
import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.Fields;
import coffer.iam.operation.IamParameters;
import coffer.iam.operation.IamService;
import coffer.iam.operation.Tags;
import coffer.iam.record.Identity;
import coffer.policy.PolicyDocument;
import coffer.policy.PolicySyntaxException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The issuer of temporary credentials with the session policies and tags of a request. */
final class CredentialIssuer {
  static final int SECONDS_MIN = 900;

  /** The longest session of a role that was assumed with the credentials of another role. */
  static final int CHAINED_SECONDS_MAX = 3600;

  private static final int SECONDS_DEFAULT = 3600;
  private static final int POLICY_CHARS_MAX = 2048;
  private static final int POLICY_ARNS_MAX = 10;

  private final IamService iam;
  private final TemporaryCredentials credentials;
  private final Clock clock;

  CredentialIssuer(IamService iam, TemporaryCredentials credentials, Clock clock) {
    this.iam = iam;
    this.credentials = credentials;
    this.clock = clock;
  }

  /** A name of 2 characters or more, as in IAM. */
  static String sessionName(IamParameters parameters, String name, int charsMax) {
    var value = parameters.name(name, charsMax);
    if (value.length() < 2) {
      throw IamParameters.violated(name, "Member must have length greater than or equal to 2");
    }
    return value;
  }

  /** Issues the credentials of a session of a role. */
  Fields assumed(Identity role, String name, IamParameters parameters, int secondsMax) {
    int seconds = parameters.number("DurationSeconds", SECONDS_DEFAULT, SECONDS_MIN, 43_200);
    if (seconds > secondsMax) {
      throw new IamException(
          Code.ValidationError,
          secondsMax == CHAINED_SECONDS_MAX
              ? "The requested DurationSeconds exceeds the 1 hour session limit for roles assumed"
                  + " by role chaining, or the MaxSessionDuration set for this role."
              : "The requested DurationSeconds exceeds the MaxSessionDuration set for this role.");
    }
    var issued = issued(Kind.ROLE, role.arn(), role.id(), name, seconds, parameters, null);
    var user =
        new Fields()
            .with("AssumedRoleId", role.id() + ":" + name)
            .with(
                "Arn",
                "arn:aws:sts::" + role.account() + ":assumed-role/" + role.name() + "/" + name);
    return issued.with("AssumedRoleUser", user);
  }

  /** Issues credentials, which the answer holds. */
  Fields issued(
      Kind kind,
      String issuerArn,
      String issuerId,
      String name,
      int seconds,
      IamParameters parameters,
      @Nullable IssuingKey issuingKey) {
    long now = clock.millis();
    var policies = kind == Kind.SESSION ? List.<String>of() : sessionPolicy(parameters);
    var arns = kind == Kind.SESSION ? List.<String>of() : policyArns(parameters);
    var ticket =
        new TemporaryTicket(
            kind,
            credentials.newAccessKeyId(),
            issuerArn,
            issuerId,
            name,
            now,
            now / 1000 * 1000 + seconds * 1000L,
            policies,
            arns,
            kind == Kind.SESSION ? Map.of() : Tags.given(parameters),
            issuingKey);
    var made =
        credentials
            .issue(ticket)
            .orElseThrow(
                () ->
                    new IamException(
                        Code.PackedPolicyTooLarge,
                        "Packed policy exceeds the allotted space, please use smaller policy."));
    var answer =
        new Fields()
            .with(
                "Credentials",
                new Fields()
                    .with("AccessKeyId", ticket.accessKeyId())
                    .with("SecretAccessKey", made.secret())
                    .with("SessionToken", made.token())
                    .with("Expiration", Instant.ofEpochMilli(ticket.expiresMillis())));
    return policies.isEmpty() && arns.isEmpty() && ticket.tags().isEmpty()
        ? answer
        : answer.with("PackedPolicySize", made.packedPercent());
  }

  private static List<String> sessionPolicy(IamParameters parameters) {
    var policy = parameters.optional("Policy", POLICY_CHARS_MAX);
    try {
      policy.ifPresent(PolicyDocument::parse);
    } catch (PolicySyntaxException wrong) {
      throw new IamException(Code.MalformedPolicyDocument, String.valueOf(wrong.getMessage()));
    }
    return policy.stream().toList();
  }

  private List<String> policyArns(IamParameters parameters) {
    var arns =
        parameters.structures("PolicyArns").stream().map(one -> one.required("arn", 2048)).toList();
    if (arns.size() > POLICY_ARNS_MAX) {
      throw IamParameters.violated(
          "PolicyArns", "Member must have length less than or equal to " + POLICY_ARNS_MAX);
    }
    for (var arn : arns) {
      if (iam.directory().policy(arn).isEmpty()) {
        throw new IamException(Code.ValidationError, "Policy " + arn + " does not exist.");
      }
    }
    return arns;
  }
}
