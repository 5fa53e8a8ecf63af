package coffer.http.s3.routing;

import coffer.http.auth.sigv2.SigV2Request;
import coffer.http.auth.sigv4.SigV4Errors;
import coffer.http.wire.S3Request;
import java.util.Set;

/**
 * The operations that Signature Version 2 may call. It signs only a fixed list of query parameters,
 * so whoever holds a link could add, change or remove the others. An operation that depends on one
 * of those needs Version 4, and so does each new one, unless its parameters join that list.
 */
final class Version2Routes {
  /** They select among the parts of the signed upload, so a link without them gives no more. */
  private static final Set<String> PAGING_OF_PARTS = Set.of("max-parts", "part-number-marker");

  private Version2Routes() {}

  /** Fails with InvalidRequest if the request has a signature that does not cover its operation. */
  static void require(Route route, S3Request request) {
    if (SigV2Request.isIn(request) && !isCovered(route, request)) {
      throw SigV4Errors.oldVersion(route.operation());
    }
  }

  private static boolean isCovered(Route route, S3Request request) {
    var named = !route.subresource().isEmpty();
    if (named && !SigV2Request.signs(route.subresource())) {
      return false;
    }
    var query = request.query();
    if (!SigV2Request.isPresigned(query)) {
      return true;
    }
    // Some clients do not sign each subresource. Without it, their link would create or delete the
    // bucket.
    if (!named && route.target() != Route.Target.OBJECT && !route.readOnly()) {
      return false;
    }
    for (var name : S3Parameters.queryOf(route.operation())) {
      if (!SigV2Request.signs(name) && (query.has(name) || !PAGING_OF_PARTS.contains(name))) {
        return false;
      }
    }
    return true;
  }
}
