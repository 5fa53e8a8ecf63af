package coffer.http.s3.routing;

import coffer.http.s3.accesspoint.AccessPoints;
import coffer.http.wire.S3Request;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import java.util.List;

/**
 * The router, which finds the operation of a request by method, bucket or key, subresource and a
 * few headers. Unknown requests fail with NotImplemented or MethodNotAllowed.
 */
public final class Router {
  private final Subresources subresources;

  /**
   * @param routes the table, see {@link S3Operations}
   */
  public Router(List<Route> routes) {
    this.subresources = new Subresources(routes);
  }

  /**
   * @param scope the service of the credential scope, which distinguishes ListDirectoryBuckets from
   *     ListBuckets
   */
  public Route route(S3Request request, String scope) {
    var route = find(request, scope);
    Version2Routes.require(route, request);
    return route;
  }

  private Route find(S3Request request, String scope) {
    if (request.bucket().isEmpty()) {
      return subresources.routeOfService(request, scope);
    }
    var name = request.bucket().get();
    if (BucketNames.isAccessPoint(name)) {
      throw AccessPoints.missing(name);
    }
    if (name.equals("WriteGetObjectResponse")) {
      throw new Unsupported("Object Lambda").refusal();
    }
    boolean object = request.key().isPresent();
    var subresource = object ? subresources.ofObject(request) : subresources.ofBucket(request);
    if (BucketNames.kindOf(name) == BucketKind.DIRECTORY) {
      subresource.requireOnDirectoryBuckets(request);
    } else if (subresource.isSession() && request.method().equals("GET") && scope.equals("s3")) {
      // Only the endpoints of directory buckets know this subresource. To S3 it is a listing.
      subresource = subresources.bucketItself();
    }
    if (object) {
      Subresources.requireAllowed(request);
    }
    var route = subresource.route(request, scope);
    if (request.via().isPresent()) {
      AccessPointOperations.require(route, request);
    }
    return route;
  }
}
