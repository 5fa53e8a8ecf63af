package coffer.http.s3.access;

import coffer.policy.ConditionType;
import coffer.policy.RequestContext;
import coffer.policy.ServiceTable;

/**
 * The actions of STS in identity policies, including those that Coffer does not offer, which are
 * accepted in policies written for AWS.
 *
 * @see <a
 *     href="https://docs.aws.amazon.com/service-authorization/latest/reference/list_sts.html">Service
 *     Authorization Reference: AWS STS</a>
 */
final class StsTable {
  static final ServiceTable<RequestContext> TABLE =
      ServiceTable.of("sts")
          .actions(
              pattern -> true,
              """
              AssumeRole AssumeRoleWithSAML AssumeRoleWithWebIdentity AssumeRoot
              DecodeAuthorizationMessage GetAccessKeyInfo GetCallerIdentity GetDelegatedAccessToken
              GetFederationToken GetServiceBearerToken GetSessionToken GetWebIdentityToken SetContext
              SetSourceIdentity TagGetWebIdentityToken TagSession
              """)
          .absentKeys(
              ConditionType.TEXT,
              """
              sts:AWSServiceName sts:DurationSeconds sts:ExternalId sts:IdentityTokenAudience
              sts:RequestContext/ sts:RequestContextProviders sts:RoleAuthorizedByIdp
              sts:RoleSessionName sts:SigningAlgorithm sts:SourceIdentity sts:TaskPolicyArn
              sts:TransitiveTagKeys iam:ResourceTag/
              """,
              "")
          .build();

  private StsTable() {}
}
