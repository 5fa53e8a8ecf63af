package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.S3Response;
import coffer.http.wire.XmlBodies;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.PublicAccessBlock;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlWriter;
import java.util.Optional;

/** The {@code PublicAccessBlockConfiguration} of a bucket; omitted settings are false. */
public final class PublicAccessBlockKind implements ConfigurationKind {
  private static final String ROOT = "PublicAccessBlockConfiguration";
  private static final String BLOCK_ACLS = "BlockPublicAcls";
  private static final String IGNORE_ACLS = "IgnorePublicAcls";
  private static final String BLOCK_POLICY = "BlockPublicPolicy";
  private static final String RESTRICT = "RestrictPublicBuckets";

  @Override
  public S3Response get(Bucket bucket) {
    return bucket
        .publicAccessBlock()
        .map(block -> S3Response.xml(200, write(block)))
        .orElseThrow(() -> new S3Exception(S3Error.NoSuchPublicAccessBlockConfiguration));
  }

  @Override
  public Change put(S3Call call, Bucket bucket, byte[] body) {
    var block = parse(body);
    return Change.of(now -> now.withPublicAccessBlock(Optional.of(block)), S3Response.empty(200));
  }

  /** Returns the bucket without this configuration. */
  public Bucket without(Bucket bucket) {
    return bucket.withPublicAccessBlock(Optional.empty());
  }

  private static PublicAccessBlock parse(byte[] body) {
    var root = XmlBodies.PUBLIC_ACCESS_BLOCK.read(body);
    return new PublicAccessBlock(
        flag(root, BLOCK_ACLS),
        flag(root, IGNORE_ACLS),
        flag(root, BLOCK_POLICY),
        flag(root, RESTRICT));
  }

  private static boolean flag(XmlElement root, String name) {
    return root.childText(name).filter("true"::equals).isPresent();
  }

  private static byte[] write(PublicAccessBlock block) {
    return XmlWriter.document(ROOT)
        .text(BLOCK_ACLS, Boolean.toString(block.blockPublicAcls()))
        .text(IGNORE_ACLS, Boolean.toString(block.ignorePublicAcls()))
        .text(BLOCK_POLICY, Boolean.toString(block.blockPublicPolicy()))
        .text(RESTRICT, Boolean.toString(block.restrictPublicBuckets()))
        .bytes();
  }
}
