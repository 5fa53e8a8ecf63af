package coffer.http.iam;

import static coffer.policy.ConditionKey.maybe;
import static coffer.policy.ConditionKey.member;

import coffer.http.wire.S3Request;
import coffer.policy.AccessRequest;
import coffer.policy.ConditionType;
import coffer.policy.Principal;
import coffer.policy.RequestContext;
import coffer.policy.ServiceTable;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The request context of STS for policy evaluation.
 *
 * @param role empty if the operation is about none
 */
record StsContext(
    Principal principal,
    Instant now,
    String region,
    S3Request request,
    SessionRequest session,
    Optional<TrustedRole> role)
    implements RequestContext {

  private static final ServiceTable<StsContext> TABLE =
      ServiceTable.<StsContext>of("sts")
          .key("sts:ExternalId", ConditionType.STRING, maybe(of -> of.session().externalId()))
          .key(
              "sts:RoleSessionName",
              ConditionType.STRING,
              maybe(of -> of.role().map(role -> of.session().name())))
          .key(
              "sts:DurationSeconds",
              ConditionType.NUMERIC,
              maybe(of -> of.session().seconds().map(String::valueOf)))
          .key(
              "sts:SourceIdentity",
              ConditionType.STRING,
              maybe(of -> of.session().sourceIdentity()))
          .key(
              "sts:TransitiveTagKeys",
              ConditionType.TEXT,
              (of, member) -> List.copyOf(of.session().tags().transitiveKeys()))
          .key("iam:ResourceTag/", ConditionType.TEXT, member(StsContext::resourceTags))
          .build();

  AccessRequest asking(String action, String resource) {
    return TABLE.request(action, resource, this);
  }

  @Override
  public boolean secure() {
    return request.tls();
  }

  @Override
  public String sourceIp() {
    return request.remoteAddress();
  }

  @Override
  public Optional<String> userAgent() {
    return request.headers().first("user-agent");
  }

  @Override
  public Optional<String> resourceAccount() {
    return Optional.of(role.map(TrustedRole::account).orElse(principal.account()));
  }

  @Override
  public Map<String, String> resourceTags() {
    return role.flatMap(TrustedRole::identity).map(found -> found.tags()).orElse(Map.of());
  }

  @Override
  public Map<String, String> requestTags() {
    return session.tags().values();
  }
}
