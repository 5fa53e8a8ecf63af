package coffer.http.s3.routing;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.accesspoint.AccessPoints;
import coffer.http.wire.S3Request;
import coffer.store.accesspoint.AccessPoint;
import coffer.store.accesspoint.FileSystems;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The operations on the file systems of this node, which requests address by access points. They
 * are those of S3 over other stores. See the AWS page "Access point compatibility" of Amazon FSx.
 */
public final class FileSystemRoutes {
  private static final Set<String> OPERATIONS =
      Set.of(
          "AbortMultipartUpload",
          "CompleteMultipartUpload",
          "CopyObject",
          "CreateMultipartUpload",
          "DeleteObject",
          "DeleteObjectTagging",
          "DeleteObjects",
          "GetBucketLocation",
          "GetObject",
          "GetObjectAttributes",
          "GetObjectTagging",
          "HeadBucket",
          "HeadObject",
          "ListMultipartUploads",
          "ListObjects",
          "ListObjectsV2",
          "ListParts",
          "PutObject",
          "PutObjectTagging",
          "UploadPart",
          "UploadPartCopy");

  private final AccessPoints points;
  private final Set<String> names;
  private final Set<String> encrypted;
  private final Optional<Router> router;

  /**
   * @param served the file systems of this node
   * @param environment the dependencies of operations on them
   */
  public FileSystemRoutes(
      AccessPoints points,
      Optional<FileSystems> served,
      Function<FileSystems, S3Environment> environment) {
    this.points = points;
    this.names = served.map(FileSystems::names).orElse(Set.of());
    this.encrypted = served.map(FileSystems::encrypted).orElse(Set.of());
    this.router = served.map(environment).map(S3Operations::of).map(Router::new);
  }

  /**
   * Finds the operation of a request to a file system; empty for requests to buckets. Fails with
   * ServiceUnavailable, which clients repeat, if another node serves it.
   */
  public Optional<Route> find(S3Request request) {
    if (request.via().isEmpty()) {
      return Optional.empty();
    }
    var name = points.ofArn(request.via().get().accessPoint()).flatMap(AccessPoint::fileSystem);
    if (name.isEmpty()) {
      return Optional.empty();
    }
    if (!names.contains(name.get())) {
      throw new S3Exception(
          S3Error.ServiceUnavailable,
          "This node does not serve the file system "
              + name.get()
              + ". Address a node whose configuration names it.");
    }
    var route = router.orElseThrow().route(request, "s3");
    if (!OPERATIONS.contains(route.operation())) {
      throw new S3Exception(
          S3Error.MethodNotAllowed,
          "Access points of file systems do not support " + route.operation() + ".",
          Map.of("Method", request.method(), "ResourceType", "ACCESSPOINT"));
    }
    return Optional.of(
        route.with(new FileOperation(route.handler(), encrypted.contains(name.get()))));
  }
}
