package coffer.node.index;

import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketConfiguration;
import coffer.store.bucket.BucketKind;
import java.time.Instant;
import java.util.Optional;

/** A sample bucket. */
public final class SampleBucket {
  public static final Bucket BUCKET =
      new Bucket(
          "bucket",
          BucketKind.GENERAL_PURPOSE,
          "0123456789abcdef0123456789abcdef",
          "000000000000",
          "us-east-1",
          Optional.empty(),
          Optional.empty(),
          Instant.EPOCH,
          BucketConfiguration.INITIAL,
          1);

  private SampleBucket() {}
}
