package coffer.http.control;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.BucketCreation;
import coffer.http.s3.accesspoint.AccessPointNames;
import coffer.http.s3.accesspoint.AccessPointNames.Owned;
import coffer.http.s3.accesspoint.AccessPoints;
import coffer.http.s3.operation.bucketconfig.BucketUpdate;
import coffer.http.wire.ControlBodies;
import coffer.http.wire.Query;
import coffer.http.wire.S3Response;
import coffer.store.accesspoint.AccessPoint;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Buckets;
import coffer.store.object.TagSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** The tags of access points and buckets by ARN. Unlike PutBucketTagging, they are merged. */
final class TagCalls {
  private static final String TAG_KEYS = "tagKeys";

  private final AccessPoints points;
  private final Buckets buckets;
  private final Access access;

  TagCalls(AccessPoints points, Buckets buckets, Access access) {
    this.points = points;
    this.buckets = buckets;
    this.access = access;
  }

  CompletionStage<S3Response> tag(ControlCall call) {
    return call.body(ControlBodies.TAG_RESOURCE)
        .thenCompose(
            body -> {
              var set = body.child("Tags").orElseThrow();
              var added = TagSet.of(set, TagSet.OF_BUCKET_MAX).tags();
              return change(call, "TagResource", added, tags -> merged(tags, added));
            });
  }

  private static Map<String, String> merged(Map<String, String> tags, Map<String, String> added) {
    var all = new LinkedHashMap<>(tags);
    all.putAll(added);
    if (all.size() > TagSet.OF_BUCKET_MAX) {
      throw new S3Exception(
          S3Error.BadRequest, "There cannot be more than " + TagSet.OF_BUCKET_MAX + " tags");
    }
    return all;
  }

  CompletionStage<S3Response> untag(ControlCall call) {
    var keys =
        call.call().request().query().parameters().stream()
            .filter(parameter -> parameter.name().equals(TAG_KEYS))
            .map(Query.Parameter::value)
            .toList();
    if (keys.isEmpty()) {
      throw new S3Exception(S3Error.InvalidRequest, "UntagResource needs the parameter tagKeys.");
    }
    var removed = new LinkedHashMap<String, String>();
    keys.forEach(key -> removed.put(key, ""));
    return change(
        call,
        "UntagResource",
        removed,
        tags -> {
          var left = new LinkedHashMap<>(tags);
          keys.forEach(left::remove);
          return left;
        });
  }

  /**
   * @param given the tags that the request adds or removes, on which policies may have conditions
   */
  private CompletionStage<S3Response> change(
      ControlCall call,
      String action,
      Map<String, String> given,
      UnaryOperator<Map<String, String>> change) {
    var asked = new BucketCreation(Optional.empty(), given);
    var point = AccessPointNames.ofArn(call.subject());
    if (point.isPresent()) {
      var owned = authorized(call, action, asked, point.get());
      return points
          .change(
              owned.account(), owned.name(), found -> found.withTags(change.apply(found.tags())))
          .thenApply(changed -> S3Response.empty(204));
    }
    return bucket(call, action, asked)
        .thenCompose(
            bucket ->
                new BucketUpdate(buckets)
                    .apply(
                        bucket,
                        now ->
                            CompletableFuture.completedStage(
                                now.withTags(change.apply(now.tags())))))
        .thenApply(changed -> S3Response.empty(204));
  }

  CompletionStage<S3Response> list(ControlCall call) {
    var point = AccessPointNames.ofArn(call.subject());
    var action = "ListTagsForResource";
    if (point.isPresent()) {
      var found = authorized(call, action, BucketCreation.NONE, point.get());
      return CompletableFuture.completedStage(answer(found.tags()));
    }
    return bucket(call, action, BucketCreation.NONE).thenApply(bucket -> answer(bucket.tags()));
  }

  private static S3Response answer(Map<String, String> tags) {
    var xml = ControlAnswer.result("ListTagsForResource").open("Tags");
    tags.forEach((key, value) -> xml.open("Tag").text("Key", key).text("Value", value).close());
    return S3Response.xml(200, xml.bytes());
  }

  private AccessPoint authorized(
      ControlCall call, String action, BucketCreation asked, Owned point) {
    if (!point.account().equals(call.account())) {
      throw new S3Exception(S3Error.AccessDenied);
    }
    access.authorizeAccessPoint(call.call(), action, call.subject(), asked);
    return points.ofArn(call.subject()).orElseThrow(TagCalls::missing);
  }

  private static S3Exception missing() {
    return new S3Exception(S3Error.NoSuchResource);
  }

  private CompletionStage<Bucket> bucket(ControlCall call, String action, BucketCreation asked) {
    var arn = call.subject();
    int name = arn.startsWith("arn:aws:s3express:") ? arn.indexOf(":bucket/") + 8 : 13;
    if (!arn.startsWith("arn:aws:s3") || name < 13 || name >= arn.length()) {
      throw new S3Exception(
          S3Error.InvalidRequest, "Only buckets and access points have tags here: " + arn);
    }
    var request = call.call().request().to(Optional.of(arn.substring(name)), Optional.empty());
    var ofBucket = new S3Call(request, call.call().caller(), call.call().payload());
    var guarded = ofBucket.with(ofBucket.found().andThen(call.call().found()));
    return access
        .authorizeControl(guarded, action, asked)
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedStage(
                    S3Errors.cause(failure) instanceof S3Exception refused
                            && refused.error() == S3Error.NoSuchBucket
                        ? missing()
                        : failure))
        .thenApply(
            bucket -> {
              if (!bucket.arn().equals(arn)) {
                throw missing();
              }
              return bucket;
            });
  }
}
