package coffer.policy;

import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * The properties of a request and its caller that condition keys can refer to. Each method is
 * called only when a policy uses its condition key.
 */
public interface RequestContext {
  Principal principal();

  Instant now();

  /** The region that the request was sent to. */
  String region();

  /** Whether the request was made over TLS. */
  boolean secure();

  String sourceIp();

  /** The {@code User-Agent} header. */
  Optional<String> userAgent();

  /** The {@code Referer} header, which only requests to S3 have. */
  default Optional<String> referer() {
    return Optional.empty();
  }

  /** Whether an AWS service makes the request on behalf of the principal. */
  default boolean viaService() {
    return false;
  }

  /** The issue time of the temporary credentials, if the request was signed with such. */
  default Optional<Instant> tokenIssued() {
    return principal().session().map(Principal.TemporarySession::issued);
  }

  /** The account that owns the resource; empty if the resource does not exist yet. */
  Optional<String> resourceAccount();

  /** The tags of the resource. */
  Map<String, String> resourceTags();

  /** The tags in the request. */
  Map<String, String> requestTags();

  /** The keys of the tags that the request adds or removes. */
  default Collection<String> tagKeys() {
    return requestTags().keySet();
  }
}
