package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.http.wire.XmlBodies;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Buckets;
import coffer.store.bucket.Quota;
import coffer.store.bucket.QuotaUse;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The {@link Quota} of a bucket. A bucket without one answers GET too, with its use alone. */
public final class QuotaKind implements ConfigurationKind {
  private static final String ROOT = "QuotaConfiguration";
  private static final String BYTES = "Bytes";
  private static final String OBJECTS = "Objects";

  /** The GET operation, which adds the use to the answer of {@link #get}. */
  public S3Operation getWithUse(Buckets buckets, Access access, String action) {
    return call ->
        access
            .authorizeControl(call, action)
            .thenCompose(bucket -> buckets.use(bucket).thenApply(use -> answer(bucket, use)));
  }

  @Override
  public S3Response get(Bucket bucket) {
    return answer(bucket, Optional.empty());
  }

  private static S3Response answer(Bucket bucket, Optional<QuotaUse> use) {
    var quota = Quota.of(bucket);
    var xml =
        XmlWriter.document(ROOT)
            .text(BYTES, quota.bytes().map(String::valueOf))
            .text(OBJECTS, quota.objects().map(String::valueOf));
    use.ifPresent(
        known ->
            xml.open("Use")
                .text(BYTES, Long.toString(known.bytes()))
                .text(OBJECTS, Long.toString(known.objects())));
    return S3Response.xml(200, xml.bytes());
  }

  @Override
  public Change put(S3Call call, Bucket bucket, byte[] body) {
    var given = XmlBodies.QUOTA.read(body);
    var quota = new Quota(limit(given, BYTES), limit(given, OBJECTS));
    var audited = new LinkedHashMap<String, Object>();
    quota.bytes().ifPresent(limit -> audited.put(BYTES, limit));
    quota.objects().ifPresent(limit -> audited.put(OBJECTS, limit));
    return Change.of(
        quota::in, S3Response.empty(200).with(S3Response.Audited.request(ROOT, audited)));
  }

  private static Optional<Long> limit(XmlElement given, String name) {
    var limit = given.childText(name).map(Long::valueOf);
    if (limit.isPresent() && limit.get() < 0) {
      throw new S3Exception(
          S3Error.InvalidArgument,
          name + " must not be negative. Leave the element out for no limit.",
          Map.of("ArgumentName", name, "ArgumentValue", limit.get().toString()));
    }
    return limit;
  }

  /** Returns the bucket without a quota. */
  public Bucket without(Bucket bucket) {
    return Quota.NONE.in(bucket);
  }
}
