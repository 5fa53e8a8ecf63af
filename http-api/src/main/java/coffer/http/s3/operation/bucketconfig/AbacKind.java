package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.wire.S3Response;
import coffer.http.wire.XmlBodies;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketAbac;
import coffer.store.text.XmlWriter;
import java.util.Map;

/** The {@code AbacStatus} of a bucket, see {@link BucketAbac}. */
public final class AbacKind implements ConfigurationKind {
  private static final String ROOT = "AbacStatus";

  @Override
  public S3Response get(Bucket bucket) {
    return S3Response.xml(
        200, XmlWriter.document(ROOT).text("Status", BucketAbac.status(bucket)).bytes());
  }

  @Override
  public Change put(S3Call call, Bucket bucket, byte[] body) {
    var status = XmlBodies.ABAC.read(body).childText("Status").orElseThrow();
    var audited = S3Response.Audited.request(ROOT, Map.of("Status", status));
    return Change.of(
        now -> BucketAbac.in(now, status.equals("Enabled")), S3Response.empty(200).with(audited));
  }
}
