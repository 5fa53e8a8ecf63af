package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.configuration.WebsiteConfiguration;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The {@code WebsiteConfiguration} of a bucket, stored as submitted. */
public final class WebsiteKind implements ConfigurationKind {

  @Override
  public S3Response get(Bucket bucket) {
    return bucket
        .document(WebsiteConfiguration.NAME)
        .map(xml -> S3Response.xml(200, xml.getBytes(StandardCharsets.UTF_8)))
        .orElseThrow(() -> new S3Exception(S3Error.NoSuchWebsiteConfiguration));
  }

  @Override
  public Change put(S3Call call, Bucket bucket, byte[] body) {
    WebsiteConfiguration.check(body);
    var xml = new String(body, StandardCharsets.UTF_8);
    return Change.of(
        now -> now.withDocument(WebsiteConfiguration.NAME, Optional.of(xml)),
        S3Response.empty(200));
  }

  /** Returns the bucket without this configuration. */
  public Bucket without(Bucket bucket) {
    return bucket.withDocument(WebsiteConfiguration.NAME, Optional.empty());
  }
}
