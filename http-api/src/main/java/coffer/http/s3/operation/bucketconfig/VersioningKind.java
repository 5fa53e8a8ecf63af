package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.S3Response;
import coffer.http.wire.XmlBodies;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Versioning;
import coffer.store.text.XmlWriter;
import java.util.Map;

/**
 * The {@code VersioningConfiguration} of a bucket, which has no status if versioning has never been
 * enabled. On every node, a change applies to all writes that begin after the response to PUT.
 */
public final class VersioningKind implements ConfigurationKind {
  private static final String ROOT = "VersioningConfiguration";
  private static final String ENABLED = "Enabled";
  private static final String SUSPENDED = "Suspended";

  @Override
  public S3Response get(Bucket bucket) {
    var status = bucket.versioning().map(VersioningKind::name);
    return S3Response.xml(200, XmlWriter.document(ROOT).text("Status", status).bytes());
  }

  @Override
  public Change put(S3Call call, Bucket bucket, byte[] body) {
    var asked = parse(body);
    var audited = S3Response.Audited.request(ROOT, Map.of("Status", name(asked)));
    return Change.of(now -> now.withVersioning(asked), S3Response.empty(200).with(audited));
  }

  /** Parses the body. Fails with NotImplemented for MFA delete, and if there is no status. */
  private static Versioning parse(byte[] body) {
    var root = XmlBodies.VERSIONING.read(body);
    if (root.childText("MfaDelete").map(String::strip).filter(ENABLED::equals).isPresent()) {
      throw UnsupportedBucketFeatures.feature("MFA delete", "MfaDelete");
    }
    return switch (root.childText("Status").map(String::strip).orElse("")) {
      case ENABLED -> Versioning.ENABLED;
      case SUSPENDED -> Versioning.SUSPENDED;
      default -> throw new S3Exception(S3Error.IllegalVersioningConfigurationException);
    };
  }

  private static String name(Versioning versioning) {
    return switch (versioning) {
      case ENABLED -> ENABLED;
      case SUSPENDED -> SUSPENDED;
    };
  }
}
