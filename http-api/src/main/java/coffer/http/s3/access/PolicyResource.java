package coffer.http.s3.access;

import coffer.store.accesspoint.AccessPoint;
import coffer.store.bucket.Bucket;
import java.util.Map;
import java.util.Optional;

/**
 * The bucket or access point that policies are asked about, as condition keys see it.
 *
 * @param account its owner; empty if it does not exist
 * @param tags its own tags
 * @param bucketTags those of the bucket, also if the resource is an access point for it
 * @param pointArn the access point that is the resource, or that the request came through
 * @param pointTags the tags of that access point
 */
record PolicyResource(
    Optional<String> account,
    Map<String, String> tags,
    Map<String, String> bucketTags,
    Optional<String> pointArn,
    Map<String, String> pointTags) {

  /** No resource, or a bucket that does not exist. */
  static final PolicyResource NONE =
      new PolicyResource(Optional.empty(), Map.of(), Map.of(), Optional.empty(), Map.of());

  static PolicyResource of(Bucket bucket, Map<String, String> tags, Optional<AccessPoint> through) {
    return new PolicyResource(
        Optional.of(bucket.account()),
        tags,
        tags,
        through.map(AccessPoint::arn),
        through.map(AccessPoint::tags).orElse(Map.of()));
  }

  static PolicyResource of(AccessPoint point, Map<String, String> bucketTags) {
    return new PolicyResource(
        Optional.of(point.account()),
        point.tags(),
        bucketTags,
        Optional.of(point.arn()),
        point.tags());
  }

  /** An access point that does not exist yet. */
  static PolicyResource ofNewPoint(String account, String arn) {
    return new PolicyResource(Optional.of(account), Map.of(), Map.of(), Optional.of(arn), Map.of());
  }
}
