package coffer.http.observe.trail;

import coffer.http.observe.trail.TrailException.Code;
import coffer.http.wire.S3Request;
import coffer.policy.PolicyEvaluator;
import coffer.policy.Principal;
import coffer.policy.RequestContext;
import coffer.policy.ServiceTable;
import coffer.policy.Verdict;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** An authenticated call to CloudTrail, as policies see it. */
record TrailCall(Principal principal, S3Request request, Instant now, String region)
    implements RequestContext {
  private static final ServiceTable<TrailCall> TABLE =
      ServiceTable.<TrailCall>of("cloudtrail").build();

  /**
   * @throws TrailException AccessDeniedException
   */
  void require(String action) {
    if (PolicyEvaluator.evaluate(TABLE.request(action, "*", this))
        instanceof Verdict.Denied denied) {
      throw new TrailException(
          Code.AccessDeniedException,
          "User: %s is not authorized to perform: %s %s"
              .formatted(principal.arn(), action, denied.reason()));
    }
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
    return Optional.of(principal.account());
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
