package coffer.http.s3.access;

import static coffer.policy.ConditionKey.maybe;
import static coffer.policy.ConditionKey.member;

import coffer.policy.ConditionType;
import coffer.policy.ServiceTable;
import java.util.Optional;

/** The condition keys about the access point of a request; absent from requests without one. */
final class AccessPointConditionKeys {
  private AccessPointConditionKeys() {}

  static ServiceTable.Builder<S3RequestContext> add(
      ServiceTable.Builder<S3RequestContext> table, String service) {
    return table
        .key(
            service + ":DataAccessPointArn",
            ConditionType.ARN,
            maybe(S3RequestContext::accessPoint))
        .key(
            service + ":DataAccessPointAccount",
            ConditionType.STRING,
            maybe(of -> of.accessPoint().map(AccessPointConditionKeys::account)))
        .key(
            service + ":AccessPointNetworkOrigin",
            ConditionType.STRING,
            maybe(AccessPointConditionKeys::origin))
        .key(
            service + ":AccessPointTag/",
            ConditionType.TEXT,
            member(S3RequestContext::accessPointTags));
  }

  private static String account(String arn) {
    return arn.split(":", 6)[4];
  }

  /** Coffer has no VPCs. */
  private static Optional<String> origin(S3RequestContext of) {
    return of.accessPoint().map(arn -> "Internet");
  }
}
