package coffer.store.replication;

import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketDocument;
import coffer.store.bucket.RulesByPrefix;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.event.EventDocuments;
import coffer.store.object.ObjectInfo;
import coffer.store.object.TagSet;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which versions of a bucket go to which other sites. See the AWS page "Replication configuration
 * file elements".
 */
public final class ReplicationConfiguration {
  public static final BucketDocument<ReplicationConfiguration> STORED =
      new BucketDocument<>(
          bucket -> bucket.document(EventDocuments.REPLICATION), ReplicationConfiguration::parse);

  private final RulesByPrefix<ReplicationRule> rules;
  private final Map<String, ReplicationRule> byId = new HashMap<>();
  private final List<String> destinations;

  public ReplicationConfiguration(List<ReplicationRule> rules) {
    var sorted =
        rules.stream()
            .sorted(Comparator.comparingInt(ReplicationRule::priority).reversed())
            .toList();
    this.rules = new RulesByPrefix<>(sorted, ReplicationRule::prefix);
    sorted.forEach(rule -> byId.putIfAbsent(rule.id(), rule));
    destinations = sorted.stream().map(rule -> rule.destination().name()).distinct().toList();
  }

  /** The stored configuration of a bucket, parsed once for all callers. */
  public static Optional<ReplicationConfiguration> of(Bucket bucket) {
    return STORED.parse(bucket);
  }

  /** Reads a document that {@link ReplicationRequest#checked} has returned. */
  public static ReplicationConfiguration parse(String xml) {
    return ReplicationXml.read(xml.getBytes(StandardCharsets.UTF_8));
  }

  /** The highest priority first. */
  public List<ReplicationRule> rules() {
    return rules.all();
  }

  public Optional<ReplicationRule> rule(String id) {
    return Optional.ofNullable(byId.get(id));
  }

  /** The {@link Destination#name names} of the destinations, also those of disabled rules. */
  public List<String> destinations() {
    return destinations;
  }

  /**
   * The rules that send a version, at most one for each destination. Where a version has been sent,
   * its changes follow even if its tags no longer match. Whether it is a replica is not considered.
   */
  public List<ReplicationRule> rulesFor(ObjectInfo version) {
    return deciding(version).filter(rule -> rule.takesEncryption(version)).toList();
  }

  private Stream<ReplicationRule> deciding(ObjectInfo version) {
    var state = ReplicationState.of(version);
    var covering = rules.of(version.key()).stream().filter(ReplicationRule::enabled).toList();
    var tags =
        covering.stream().allMatch(rule -> rule.tags().isEmpty())
            ? Map.<String, String>of()
            : TagSet.of(version).tags();
    return winners(
        Stream.concat(
            covering.stream().filter(rule -> tags.entrySet().containsAll(rule.tags().entrySet())),
            covering.stream().filter(rule -> state.at(rule.destination()).isPresent())));
  }

  /** The rules that send a delete marker of a key, at most one for each destination. */
  public List<ReplicationRule> rulesForMarker(String key) {
    return decidingMarker(key).filter(ReplicationRule::deleteMarkers).toList();
  }

  private Stream<ReplicationRule> decidingMarker(String key) {
    return winners(rules.of(key).stream().filter(rule -> rule.enabled() && rule.tags().isEmpty()));
  }

  /**
   * The rules whose filter matches, and that still do not send a version.
   *
   * @param version empty for a delete marker
   */
  public List<ReplicationRule> rulesOmitting(String key, Optional<ObjectInfo> version) {
    return version
        .map(info -> deciding(info).filter(rule -> !rule.takesEncryption(info)))
        .orElseGet(() -> decidingMarker(key).filter(rule -> !rule.deleteMarkers()))
        .toList();
  }

  /**
   * Why a rule does not send a version with its prefix; empty if it does, or if another rule
   * decides for its destination.
   *
   * @param version empty for a delete marker
   */
  public Optional<Omission> omission(
      ReplicationRule rule, String key, Optional<ObjectInfo> version) {
    if (rulesOmitting(key, version).contains(rule)) {
      return Optional.of(version.isPresent() ? Omission.KMS : Omission.DELETE_MARKER);
    }
    boolean decided =
        version
            .map(this::deciding)
            .orElseGet(() -> decidingMarker(key))
            .anyMatch(any -> any.destination().equals(rule.destination()));
    return decided || !rule.covers(key)
        ? Optional.empty()
        : Optional.of(version.isPresent() ? Omission.TAG_FILTER : Omission.DELETE_MARKER);
  }

  /**
   * Whether a rule has yet to get a version across, so that lifecycle must leave it alone. One that
   * has failed waits for a resync, unless it is under SSE-C and can never be sent.
   *
   * @param version empty for a delete marker
   */
  public boolean awaits(String key, Optional<ObjectInfo> version, ReplicationState state) {
    if (!state.isUnfinished()
        || version.filter(of -> of.encryption().algorithm() == SseAlgorithm.CUSTOMER).isPresent()) {
      return false;
    }
    return version.map(this::rulesFor).orElseGet(() -> rulesForMarker(key)).stream()
        .flatMap(rule -> state.at(rule.destination()).stream())
        .anyMatch(status -> status != ReplicationStatus.COMPLETED);
  }

  /** The first rule that matches decides for its destination, also if it does not send. */
  private static Stream<ReplicationRule> winners(Stream<ReplicationRule> matching) {
    var decided = new HashSet<Destination>();
    return matching.filter(rule -> decided.add(rule.destination()));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ReplicationConfiguration that && rules().equals(that.rules());
  }

  @Override
  public int hashCode() {
    return rules().hashCode();
  }
}
