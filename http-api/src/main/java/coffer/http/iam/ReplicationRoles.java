package coffer.http.iam;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.DeliveryAccess;
import coffer.http.s3.access.S3Roles;
import coffer.http.wire.S3Request;
import coffer.iam.operation.IamService;
import coffer.iam.record.Identity;
import coffer.policy.ConditionKey;
import coffer.policy.ConditionType;
import coffer.policy.PolicyEvaluator;
import coffer.policy.Principal;
import coffer.policy.ServiceTable;
import coffer.store.bucket.Bucket;
import coffer.store.identity.Identities;
import coffer.store.identity.TemporaryTicket;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The roles of replication rules, by their trust policies and by {@code iam:PassRole}. */
public record ReplicationRoles(IamService iam, Identities identities, Clock clock, String region)
    implements S3Roles {
  /** AWS's name of the session. */
  private static final String SESSION = "s3-replication";

  @Override
  public void requirePassing(S3Call call, String roleArn, Bucket bucket) {
    var role = TrustedRole.of(iam, roleArn);
    var caller = call.caller().principal();
    if (!role.account().equals(bucket.account()) || !role.account().equals(caller.account())) {
      throw new S3Exception(
          S3Error.AccessDenied,
          "The role, the bucket and the caller must belong to the same account.");
    }
    var keys =
        ServiceTable.<StsContext>of("iam")
            .key(
                "iam:PassedToService",
                ConditionType.STRING,
                ConditionKey.always(_ -> DeliveryAccess.S3))
            .key(
                "iam:AssociatedResourceArn",
                ConditionType.ARN,
                ConditionKey.always(_ -> bucket.arn()))
            .key(
                "iam:ResourceTag/",
                ConditionType.TEXT,
                ConditionKey.member(StsContext::resourceTags))
            .build();
    var denial =
        PolicyEvaluator.evaluate(
                keys.request("iam:PassRole", roleArn, context(caller, call.request(), role)))
            .denial();
    if (denial.isPresent()) {
      throw new S3Exception(S3Error.AccessDenied, denial.get().message());
    }
  }

  @Override
  public Optional<Principal> assume(String roleArn, Bucket bucket) {
    var role = TrustedRole.of(iam, roleArn);
    var service =
        Principal.awsService(
            DeliveryAccess.S3, bucket.account(), bucket.arn(), bucket.account(), clock.instant());
    var asked =
        context(service, S3Request.internal("POST", bucket.name(), "", Map.of()), role)
            .asking("sts:AssumeRole", roleArn);
    // Another spelling of the ARN would have got past the policies on iam:PassRole.
    return role.identity()
        .filter(found -> found.arn().equals(roleArn) && role.evaluate(asked).allowed())
        .flatMap(found -> identities.principal(ticket(found, bucket)));
  }

  private StsContext context(Principal caller, S3Request request, TrustedRole role) {
    return new StsContext(
        caller, clock.instant(), region, request, SessionRequest.named(SESSION), Optional.of(role));
  }

  /** It is never sealed or given out. */
  private TemporaryTicket ticket(Identity role, Bucket bucket) {
    return new TemporaryTicket(
        TemporaryTicket.Kind.ROLE,
        role.id() + ":" + bucket.name(),
        role.arn(),
        role.id(),
        SESSION,
        clock.millis(),
        clock.millis(),
        List.of(),
        List.of(),
        Map.of(),
        null,
        Set.of(),
        null,
        Map.of("aws:sourcearn", List.of(bucket.arn())));
  }
}
