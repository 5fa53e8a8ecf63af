package coffer.http.s3.header;

import coffer.store.bucket.Bucket;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.object.Objects.EtagRule;

/**
 * The choice of ETag for a new object: the MD5 for SSE-S3 in general purpose buckets, otherwise an
 * opaque value.
 */
public final class EtagRules {
  private EtagRules() {}

  public static EtagRule of(Bucket bucket, ObjectEncryption encryption) {
    return switch (bucket.kind()) {
      case DIRECTORY -> EtagRule.OPAQUE;
      case GENERAL_PURPOSE ->
          encryption.algorithm() == SseAlgorithm.AES256 ? EtagRule.MD5 : EtagRule.OPAQUE;
    };
  }
}
