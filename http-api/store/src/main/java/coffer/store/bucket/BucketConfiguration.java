package coffer.store.bucket;

import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The configuration of a bucket, which its owner can change.
 *
 * @param policy the bucket policy as JSON text, verbatim
 * @param lifecycle the lifecycle configuration as submitted, in XML
 * @param versioning empty if it has never been enabled
 * @param tags the tags of the bucket
 * @param cors the CORS configuration as submitted, in XML
 * @param documents the configurations that few buckets have, as text, mostly XML, by the
 *     subresource that selects them
 */
public record BucketConfiguration(
    BucketEncryption encryption,
    Optional<String> policy,
    Optional<String> lifecycle,
    Optional<Versioning> versioning,
    Map<String, String> tags,
    Optional<PublicAccessBlock> publicAccessBlock,
    Optional<String> cors,
    Map<String, String> documents) {
  /** The name of the document that says where access logs are delivered. */
  public static final String LOGGING = "logging";

  /** The tag by which a bucket keeps new objects as copies, although the store has a code. */
  public static final String REDUNDANCY_TAG = "coffer:redundancy";

  private static final String COPIES = "copies";

  public BucketConfiguration {

    documents = Map.copyOf(documents);
  }

  /** The default configuration. */
  public static final BucketConfiguration INITIAL = of(BucketEncryption.SSE_S3);

  /** Creates the configuration of a new bucket. */
  public static BucketConfiguration initial(
      Map<String, String> tags, Optional<PublicAccessBlock> block) {
    return INITIAL.withTags(tags).withPublicAccessBlock(block);
  }

  /** Creates a configuration with only a default encryption. */
  public static BucketConfiguration of(BucketEncryption encryption) {
    return new BucketConfiguration(
        encryption,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Map.of(),
        Optional.empty(),
        Optional.empty(),
        Map.of());
  }

  /** See {@link Bucket#outline}. */
  BucketConfiguration outline() {
    return withTexts(_ -> "").withTags(Map.of());
  }

  /** See {@link Bucket#documentLength}. */
  long documentLength() {
    long length = policy.orElse("").length();
    length += lifecycle.orElse("").length() + cors.orElse("").length();
    for (var document : documents.values()) {
      length += document.length();
    }
    for (var tag : tags.entrySet()) {
      length += tag.getKey().length() + tag.getValue().length();
    }
    return length;
  }

  /** See {@link Bucket#texts}. */
  Stream<String> texts() {
    return Stream.concat(
        Stream.of(policy, lifecycle, cors).flatMap(Optional::stream), documents.values().stream());
  }

  BucketConfiguration withTexts(UnaryOperator<String> change) {
    var changed = new HashMap<>(documents);
    changed.replaceAll((_, text) -> change.apply(text));
    return new BucketConfiguration(
        encryption,
        policy.map(change),
        lifecycle.map(change),
        versioning,
        tags,
        publicAccessBlock,
        cors.map(change),
        changed);
  }

  /** Whether new objects are never erasure-coded. */
  public boolean keepsCopies() {
    return COPIES.equals(tags.get(REDUNDANCY_TAG));
  }

  BucketConfiguration withEncryption(BucketEncryption changed) {
    return new BucketConfiguration(
        changed, policy, lifecycle, versioning, tags, publicAccessBlock, cors, documents);
  }

  public BucketConfiguration withPolicy(Optional<String> changed) {
    return new BucketConfiguration(
        encryption, changed, lifecycle, versioning, tags, publicAccessBlock, cors, documents);
  }

  BucketConfiguration withLifecycle(Optional<String> changed) {
    return new BucketConfiguration(
        encryption, policy, changed, versioning, tags, publicAccessBlock, cors, documents);
  }

  BucketConfiguration withVersioning(Versioning changed) {
    return new BucketConfiguration(
        encryption,
        policy,
        lifecycle,
        Optional.of(changed),
        tags,
        publicAccessBlock,
        cors,
        documents);
  }

  /** Fails with InvalidTag if the tags give {@link #REDUNDANCY_TAG} a new value without meaning. */
  public void requireKnownRedundancy(Map<String, String> changed) {
    var redundancy = changed.getOrDefault(REDUNDANCY_TAG, COPIES);
    if (!redundancy.equals(COPIES) && !redundancy.equals(tags.get(REDUNDANCY_TAG))) {
      throw new StoreException(
          Failure.INVALID_TAG,
          "The tag %s can only have the value %s.".formatted(REDUNDANCY_TAG, COPIES),
          Map.of("TagKey", REDUNDANCY_TAG, "TagValue", redundancy));
    }
  }

  BucketConfiguration withTags(Map<String, String> changed) {
    return new BucketConfiguration(
        encryption, policy, lifecycle, versioning, changed, publicAccessBlock, cors, documents);
  }

  BucketConfiguration withPublicAccessBlock(Optional<PublicAccessBlock> changed) {
    return new BucketConfiguration(
        encryption, policy, lifecycle, versioning, tags, changed, cors, documents);
  }

  BucketConfiguration withCors(Optional<String> changed) {
    return new BucketConfiguration(
        encryption, policy, lifecycle, versioning, tags, publicAccessBlock, changed, documents);
  }

  /** Returns a copy with another document, or without it. */
  BucketConfiguration withDocument(String subresource, Optional<String> xml) {
    var changed = new HashMap<>(documents);
    changed.remove(subresource);
    xml.ifPresent(present -> changed.put(subresource, present));
    return new BucketConfiguration(
        encryption, policy, lifecycle, versioning, tags, publicAccessBlock, cors, changed);
  }
}
