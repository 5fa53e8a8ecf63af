package coffer.http.s3.access;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.S3CallContext.ServerContext;
import coffer.http.s3.access.S3CallContext.Subject;
import coffer.http.wire.S3Request;
import coffer.policy.AccessRequest;
import coffer.policy.PolicyEvaluator;
import coffer.policy.Steps;
import coffer.store.accesspoint.AccessPoint;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketAbac;
import coffer.store.bucket.PublicAccessBlock;
import java.util.Map;
import java.util.Optional;

/**
 * The decision about a request to a bucket. If it came through an access point, that must permit it
 * as well, with its own ARN as the resource.
 */
final class AccessPointAccess {
  private final ServerContext server;
  private final Permissions permissions;

  AccessPointAccess(ServerContext server, Permissions permissions) {
    this.server = server;
    this.permissions = permissions;
  }

  /**
   * What a call asks of a bucket.
   *
   * @param key empty for the bucket itself
   * @param acl the part of ACLs at the bucket
   */
  record Question(String action, String key, Subject subject, AclOutcome acl) {}

  /** Decides by all policies and ACLs; empty if they permit the request. */
  Optional<Refusal> refusal(S3Call call, Bucket bucket, Question asked) {
    var point = find(call.request(), bucket);
    if (point.isEmpty() && call.request().via().isPresent()) {
      return Refusal.PLAIN;
    }
    return BucketTags.refusal(
        bucket, BucketAbac.tagsGrant(bucket), tags -> refusal(call, bucket, point, tags, asked));
  }

  private Optional<Refusal> refusal(
      S3Call call,
      Bucket bucket,
      Optional<AccessPoint> through,
      Map<String, String> tags,
      Question asked) {
    var steps = new Steps();
    var refusal = refusal(call, bucket, through, tags, asked, steps);
    call.request().facts().evaluated(steps);
    return refusal;
  }

  private Optional<Refusal> refusal(
      S3Call call,
      Bucket bucket,
      Optional<AccessPoint> through,
      Map<String, String> tags,
      Question asked,
      Steps steps) {
    boolean restricted = PublicAccess.block(bucket, through).restrictPublicBuckets();
    var arn = asked.key().isEmpty() ? bucket.arn() : bucket.arn() + "/" + asked.key();
    var request = request(call, asked, arn, PolicyResource.of(bucket, tags, through));
    var byName =
        permissions.refusal(
            request,
            bucket.account(),
            bucket.policy(),
            asked.acl(),
            policy -> restricted && policy.isPublic(),
            steps);
    var byBucket = Refusal.either(byName, permissions.refusalAsOriginals(request, bucket, steps));
    if (through.isEmpty()) {
      return byBucket;
    }
    var point = through.get();
    var pointArn = asked.key().isEmpty() ? point.arn() : point.arn() + "/object/" + asked.key();
    var byPoint =
        permissions.refusal(
            request(call, asked, pointArn, PolicyResource.of(point, tags)),
            point.account(),
            Optional.ofNullable(point.policy()),
            asked.acl().atAccessPoint(),
            policy -> restricted && policy.isPublicAtAccessPoint(),
            steps);
    return point.fileSystem().isPresent() ? byPoint : Refusal.either(byPoint, byBucket);
  }

  /** Decides by the caller's own policies alone. */
  Optional<Refusal> ownRefusal(
      S3Call call, String action, String arn, PolicyResource resource, Subject subject) {
    var request =
        request(call, new Question(action, "", subject, AclOutcome.NO_ACLS), arn, resource);
    return Refusal.of(PolicyEvaluator.evaluate(request), request.principal().account());
  }

  /** As {@link #ownRefusal}, for an action on a bucket. */
  Optional<Refusal> ownRefusal(S3Call call, String action, Bucket bucket, Subject subject) {
    var asked = new Question(action, "", subject, AclOutcome.NO_ACLS);
    var resource = PolicyResource.of(bucket, bucket.tags(), Optional.empty());
    return Refusal.either(
        ownRefusal(call, action, bucket.arn(), resource, subject),
        permissions.refusalAsOriginals(
            request(call, asked, bucket.arn(), resource), bucket, new Steps()));
  }

  private AccessRequest request(S3Call call, Question asked, String arn, PolicyResource resource) {
    var table = asked.action().startsWith("s3express:") ? S3ExpressTable.TABLE : S3Table.TABLE;
    return table.request(
        asked.action(), arn, new S3CallContext(server, call, resource, asked.subject()));
  }

  /** The settings of Block Public Access that are in force for a call. */
  PublicAccessBlock block(S3Call call, Bucket bucket) {
    return PublicAccess.block(bucket, find(call.request(), bucket));
  }

  /** Whether any policy that decides about a call uses a condition key with the given prefix. */
  boolean usesConditionKey(String prefix, S3Call call, Bucket bucket) {
    return permissions.anyUsesConditionKey(prefix, call.caller().principal(), bucket)
        || permissions.usesConditionKey(
            prefix, find(call.request(), bucket).map(AccessPoint::policy));
  }

  private Optional<AccessPoint> find(S3Request request, Bucket bucket) {
    return request
        .via()
        .flatMap(via -> server.points().ofArn(via.accessPoint()))
        .filter(point -> point.isFor(bucket));
  }

  /**
   * Whether an operation on a directory bucket is within the scope of its access point, if there is
   * one.
   *
   * @param action empty if the keys are in the body, which are checked one by one
   * @param key empty for the bucket itself
   */
  boolean inScope(S3Call call, Bucket bucket, String action, String key) {
    var request = call.request();
    if (request.via().isEmpty()) {
      return true;
    }
    var point = find(request, bucket);
    if (point.isEmpty()) {
      return false;
    }
    var scope = point.get().scope();
    boolean head = key.isEmpty() && request.method().equals("HEAD");
    return scope == null
        || action.isEmpty()
        || head
        || scope.permits(action, key.isEmpty() ? listed(request) : key);
  }

  /** The prefix of a listing; for a missing object, whose error depends on it, its key. */
  private static String listed(S3Request request) {
    return request.key().or(() -> request.query().first("prefix")).orElse("");
  }
}
