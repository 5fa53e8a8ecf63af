package coffer.http.s3.access;

import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketAbac;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The tags of a bucket in a decision. Without {@link BucketAbac} policies see none, as on AWS,
 * except that a Deny by them holds: turning ABAC off must not open a bucket.
 */
final class BucketTags {
  private BucketTags() {}

  /**
   * @param grant whether the bucket's tags can give access
   * @param decision the decision for the tags that policies see
   */
  static Optional<Refusal> refusal(
      Bucket bucket, boolean grant, Function<Map<String, String>, Optional<Refusal>> decision) {
    var tagged = decision.apply(bucket.tags());
    return grant || bucket.tags().isEmpty()
        ? tagged
        : tagged.filter(Refusal::explicit).or(() -> decision.apply(Map.of()));
  }
}
