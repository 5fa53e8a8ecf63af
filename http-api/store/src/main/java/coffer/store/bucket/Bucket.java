package coffer.store.bucket;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A bucket and its configuration at one version.
 *
 * @param id 32 random hex digits; a bucket that is deleted and created again gets a new ID
 * @param account the account ID of the owner, twelve digits
 * @param region the region in which it was created
 * @param zone the zone of a directory bucket, for example {@code zone1-az1}; empty for general
 *     purpose buckets
 * @param locationType {@code AvailabilityZone} or {@code LocalZone} for directory buckets. For
 *     others it is empty, or the store's own note of where it keeps the bucket
 * @param version starts at 1 and is incremented by each configuration change; used for optimistic
 *     locking
 */
public record Bucket(
    String name,
    BucketKind kind,
    String id,
    String account,
    String region,
    Optional<String> zone,
    Optional<String> locationType,
    Instant created,
    BucketConfiguration configuration,
    long version) {
  private static final int FIELD_BYTES = 600;
  private static final int SMALL_LENGTH_MAX = 2048;

  /** {@code arn:aws:s3express:region:account:bucket/name} or {@code arn:aws:s3:::name}. */
  public String arn() {
    return switch (kind) {
      case DIRECTORY -> "arn:aws:s3express:" + region + ":" + account + ":bucket/" + name;
      case GENERAL_PURPOSE -> "arn:aws:s3:::" + name;
    };
  }

  public BucketEncryption encryption() {
    return configuration.encryption();
  }

  public Optional<String> policy() {
    return configuration.policy();
  }

  public Optional<String> lifecycle() {
    return configuration.lifecycle();
  }

  public Optional<Versioning> versioning() {
    return configuration.versioning();
  }

  public Map<String, String> tags() {
    return configuration.tags();
  }

  public Optional<PublicAccessBlock> publicAccessBlock() {
    return configuration.publicAccessBlock();
  }

  public Optional<String> cors() {
    return configuration.cors();
  }

  /** A configuration that few buckets have, as text, mostly XML. */
  public Optional<String> document(String subresource) {
    return Optional.ofNullable(configuration.documents().get(subresource));
  }

  /**
   * The bucket without its tags and with an empty text for each document, so that it is small
   * whatever its owner has stored. It shows which documents there are, and serves to name the
   * bucket in calls about objects. It must never be stored, nor decide on a permission.
   */
  public Bucket outline() {
    var outline = configuration.outline();
    return outline.equals(configuration) ? this : with(outline);
  }

  /** The number of characters that an {@link #outline} leaves out. */
  public long documentLength() {
    return configuration.documentLength();
  }

  /** The texts of its policy, its rules and its other documents. */
  public Stream<String> texts() {
    return configuration.texts();
  }

  /** Returns a copy with each of its {@link #texts} replaced. */
  public Bucket withTexts(UnaryOperator<String> change) {
    return with(configuration.withTexts(change));
  }

  /** An estimate of its memory, for caches. */
  public long bytes() {
    return FIELD_BYTES + 2 * documentLength();
  }

  /** Whether its documents are so long that it matters how often they are copied or kept. */
  public boolean isLarge() {
    return documentLength() > SMALL_LENGTH_MAX;
  }

  public Bucket withEncryption(BucketEncryption changed) {
    return with(configuration.withEncryption(changed));
  }

  public Bucket withPolicy(Optional<String> changed) {
    return with(configuration.withPolicy(changed));
  }

  public Bucket withLifecycle(Optional<String> changed) {
    return with(configuration.withLifecycle(changed));
  }

  public Bucket withVersioning(Versioning changed) {
    return with(configuration.withVersioning(changed));
  }

  public Bucket withTags(Map<String, String> changed) {
    configuration.requireKnownRedundancy(changed);
    return with(configuration.withTags(changed));
  }

  public Bucket withPublicAccessBlock(Optional<PublicAccessBlock> changed) {
    return with(configuration.withPublicAccessBlock(changed));
  }

  public Bucket withCors(Optional<String> changed) {
    return with(configuration.withCors(changed));
  }

  /** Returns a copy with another configuration of this subresource, or without it. */
  public Bucket withDocument(String subresource, Optional<String> xml) {
    return with(configuration.withDocument(subresource, xml));
  }

  private Bucket with(BucketConfiguration changed) {
    return new Bucket(
        name, kind, id, account, region, zone, locationType, created, changed, version);
  }

  public Bucket withVersion(long changed) {
    return new Bucket(
        name, kind, id, account, region, zone, locationType, created, configuration, changed);
  }
}
