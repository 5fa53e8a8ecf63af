package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.S3Response;
import coffer.http.wire.Tagging;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketAbac;
import coffer.store.object.TagSet;
import java.util.Map;

/** The tags of a bucket; PUT replaces all of them. With ABAC they can only be read here. */
public final class TaggingKind implements ConfigurationKind {

  @Override
  public S3Response get(Bucket bucket) {
    if (bucket.tags().isEmpty()) {
      throw new S3Exception(
          S3Error.NoSuchTagSet,
          S3Error.NoSuchTagSet.message(),
          Map.of("BucketName", bucket.name()));
    }
    return S3Response.xml(200, new TagSet(bucket.tags()).xml());
  }

  @Override
  public Change put(S3Call call, Bucket bucket, byte[] body) {
    var tags = Tagging.parse(body, TagSet.OF_BUCKET_MAX).tags();
    return Change.of(now -> replaced(now, tags), S3Response.empty(204));
  }

  /** Returns the bucket without this configuration. */
  public Bucket without(Bucket bucket) {
    return replaced(bucket, Map.of());
  }

  private static Bucket replaced(Bucket bucket, Map<String, String> tags) {
    if (BucketAbac.isEnabled(bucket)) {
      throw new S3Exception(
          S3Error.BadRequest,
          "This bucket has attribute-based access control (ABAC) enabled. Change its tags with"
              + " TagResource and UntagResource of S3 Control.");
    }
    return bucket.withTags(tags);
  }
}
