package coffer.store.event;

import coffer.store.bucket.Bucket;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * One change of an object, as one rule saw it. It has all that a message needs, since the object
 * and its bucket may be gone when it is delivered.
 *
 * @param rule the id of the rule that matched
 * @param versionId empty for the version {@code null}, as always without versioning
 * @param content empty for deletions
 */
public record Event(
    EventType type,
    Instant time,
    Source bucket,
    String rule,
    String key,
    Optional<String> versionId,
    Optional<Content> content,
    Origin origin,
    Optional<ReplicationFailure> failure) {
  /** Any event but that of a failed replication. */
  public Event(
      EventType type,
      Instant time,
      Source bucket,
      String rule,
      String key,
      Optional<String> versionId,
      Optional<Content> content,
      Origin origin) {
    this(type, time, bucket, rule, key, versionId, content, origin, Optional.empty());
  }

  /** The bucket of an event. */
  public record Source(String name, String id, String account, String region) {
    public static Source of(Bucket bucket) {
      return new Source(bucket.name(), bucket.id(), bucket.account(), bucket.region());
    }
  }

  /**
   * The object after the change.
   *
   * @param etag without quotes
   * @param metadata {@code content-type} and {@code x-amz-meta-*}
   */
  public record Content(long size, String etag, Map<String, String> metadata) {
    public Content {
      metadata = Map.copyOf(metadata);
    }
  }

  /** The size of the object that the event has created; else 0. */
  public long createdBytes() {
    return switch (type) {
      case PUT, POST, COPY, COMPLETE_UPLOAD -> content.map(Content::size).orElse(0L);
      default -> 0;
    };
  }
}
