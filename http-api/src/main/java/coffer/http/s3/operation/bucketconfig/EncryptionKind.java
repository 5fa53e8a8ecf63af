package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.wire.S3Response;
import coffer.http.wire.XmlBodies;
import coffer.http.wire.sse.EncryptionHeaders;
import coffer.store.bucket.BlockedEncryption;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketEncryption;
import coffer.store.bucket.BucketKind;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlSchema;
import coffer.store.text.XmlWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The {@code ServerSideEncryptionConfiguration} of a bucket: exactly one rule, which applies to
 * objects without encryption headers. DELETE resets it to SSE-S3, but a directory bucket stays
 * pinned to its key: "only 1 customer managed key is supported per directory bucket for the
 * lifetime of the bucket".
 *
 * <p>The rule also says whether SSE-C is blocked. PUT keeps the default encryption or the block if
 * the rule has only the other, so that a client that knows one does not lift the other.
 */
public final class EncryptionKind implements ConfigurationKind {
  private static final String ROOT = "ServerSideEncryptionConfiguration";
  private static final String BY_DEFAULT = "ApplyServerSideEncryptionByDefault";
  private static final String BUCKET_KEY = "BucketKeyEnabled";
  private static final String BLOCKED = "BlockedEncryptionTypes";

  private final EncryptionDecider decider;

  public EncryptionKind(EncryptionDecider decider) {
    this.decider = decider;
  }

  @Override
  public S3Response get(Bucket bucket) {
    return S3Response.xml(200, write(bucket));
  }

  @Override
  public Change put(S3Call call, Bucket bucket, byte[] body) {
    var rule = XmlBodies.ENCRYPTION.read(body).child("Rule").orElseThrow();
    var blocked = rule.child(BLOCKED).map(types -> blocked(bucket, types));
    var byDefault = rule.child(BY_DEFAULT).map(element -> byDefault(rule, element));
    if (byDefault.isEmpty() && blocked.isEmpty()) {
      throw XmlSchema.malformed("Rule lacks " + BY_DEFAULT);
    }
    return Change.async(
        now ->
            encryption(call, now, byDefault, rule.childText(BUCKET_KEY))
                .thenApply(now::withEncryption)
                .thenApply(
                    changed ->
                        blocked.isEmpty() ? changed : BlockedEncryption.in(changed, blocked)),
        S3Response.empty(200).with(audited(rule, blocked)));
  }

  private CompletionStage<BucketEncryption> encryption(
      S3Call call, Bucket now, Optional<EncryptionHeaders> byDefault, Optional<String> bucketKey) {
    var kept = now.encryption();
    if (byDefault.isEmpty() && bucketKey.isEmpty()) {
      return CompletableFuture.completedStage(kept);
    }
    var asked =
        byDefault.orElseGet(
            () ->
                new EncryptionHeaders(
                    Optional.of(kept.algorithm().wireName()),
                    kept.kmsMasterKeyId(),
                    Optional.empty(),
                    bucketKey,
                    false));
    return decider.forBucket(now, call.caller().principal(), asked);
  }

  /** Returns the bucket without this configuration. */
  public Bucket without(Bucket bucket) {
    return BlockedEncryption.in(bucket, Optional.empty())
        .withEncryption(
            new BucketEncryption(
                SseAlgorithm.AES256, Optional.empty(), false, bucket.encryption().pinnedKeyArn()));
  }

  /** {@code EncryptionRules} validates the values. */
  private static EncryptionHeaders byDefault(XmlElement rule, XmlElement byDefault) {
    return new EncryptionHeaders(
        byDefault.childText("SSEAlgorithm").map(String::strip),
        byDefault.childText("KMSMasterKeyID").map(String::strip).filter(id -> !id.isEmpty()),
        Optional.empty(),
        rule.childText(BUCKET_KEY),
        false);
  }

  private static String blocked(Bucket bucket, XmlElement types) {
    var named = types.children().stream().map(XmlElement::text).distinct().toList();
    if (named.size() != 1) {
      throw new S3Exception(S3Error.InvalidArgument, BLOCKED + " must be either NONE or SSE-C.");
    }
    if (bucket.kind() == BucketKind.DIRECTORY && named.contains(BlockedEncryption.CUSTOMER_KEYS)) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          BLOCKED + " is for general purpose buckets. Directory buckets never accept SSE-C.");
    }
    return named.getFirst();
  }

  /** The request parameters in the form that CloudTrail gives the XML. */
  private static S3Response.Audited audited(XmlElement asked, Optional<String> blocked) {
    var rule = new LinkedHashMap<String, Object>();
    for (var element : asked.children(BY_DEFAULT)) {
      var headers = byDefault(asked, element);
      var byDefault = new LinkedHashMap<String, Object>();
      headers.algorithm().ifPresent(name -> byDefault.put("SSEAlgorithm", name));
      headers.keyId().ifPresent(id -> byDefault.put("KMSMasterKeyID", id));
      rule.put(BY_DEFAULT, byDefault);
    }
    asked.childText(BUCKET_KEY).ifPresent(flag -> rule.put(BUCKET_KEY, flag));
    blocked.ifPresent(type -> rule.put(BLOCKED, Map.of("EncryptionType", type)));
    return S3Response.Audited.request(ROOT, Map.of("Rule", rule));
  }

  private static byte[] write(Bucket bucket) {
    var encryption = bucket.encryption();
    var xml =
        XmlWriter.document(ROOT)
            .open("Rule")
            .open(BY_DEFAULT)
            .text("SSEAlgorithm", encryption.algorithm().wireName())
            .text("KMSMasterKeyID", encryption.kmsMasterKeyId())
            .close()
            .text(BUCKET_KEY, Boolean.toString(encryption.bucketKeyEnabled()));
    BlockedEncryption.of(bucket).ifPresent(type -> xml.open(BLOCKED).text("EncryptionType", type));
    return xml.bytes();
  }
}
