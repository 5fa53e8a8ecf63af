package coffer.http.admin;

import coffer.admin.AdminApi;
import coffer.admin.AdminRoute;
import coffer.http.wire.S3Request;
import coffer.policy.PolicyEvaluator;
import coffer.policy.Principal;
import coffer.policy.RequestContext;
import coffer.policy.ServiceTable;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A signed call of the admin API, as policies see it. Only the caller's own policies count, since
 * no resource has one for these actions.
 *
 * @param operator the id of the operator's account
 */
public record AdminAccess(
    String operator, Principal principal, S3Request request, Instant now, String region)
    implements RequestContext, AdminApi.Permissions {
  private static final ServiceTable<AdminAccess> TABLE =
      ServiceTable.<AdminAccess>of(AdminRoute.SERVICE).build();

  /**
   * The actions of an API, by which new policies are checked. They have no resource but {@code *}.
   */
  public static ServiceTable<?> table(AdminApi api) {
    var names = api.routes().stream().map(AdminRoute::name).collect(Collectors.joining(" "));
    return ServiceTable.<AdminAccess>of(AdminRoute.SERVICE)
        .actions("*"::equals, names + " GetMetrics")
        .build();
  }

  @Override
  public Optional<String> denial(String action) {
    var refusal = "User: %s is not authorized to perform: %s ".formatted(principal.arn(), action);
    if (!principal.hasAccount() || !principal.account().equals(operator)) {
      return Optional.of(refusal + "because only the operator's account can use the admin API");
    }
    return PolicyEvaluator.evaluate(TABLE.request(action, "*", this))
        .denial()
        .map(denied -> refusal + denied.reason());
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
    return Optional.of(operator);
  }

  @Override
  public Map<String, String> resourceTags() {
    return Map.of();
  }

  @Override
  public Map<String, String> requestTags() {
    return Map.of();
  }
}
