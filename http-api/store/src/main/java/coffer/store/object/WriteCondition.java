package coffer.store.object;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The preconditions of a change to an object. The index evaluates them atomically with the write.
 * Empty fields impose no condition.
 *
 * @param ifMatch the required ETag, without quotes; {@code *} for any existing object
 * @param ifNoneMatchAny whether the object must not exist
 * @param ifSize the required size (conditional delete)
 * @param ifLastModified the required modification time, in seconds (conditional delete)
 * @param ifNoneMatch an ETag that the object must not have (rename source); {@code *} excludes any
 *     existing object
 * @param ifModifiedSince the object must have been modified after this time (rename)
 * @param ifUnmodifiedSince the object must not have been modified after this time (rename)
 * @param deletionDenial why an import must not replace a version, as the message of its
 *     AccessDenied
 */
public record WriteCondition(
    Optional<String> ifMatch,
    boolean ifNoneMatchAny,
    OptionalLong ifSize,
    Optional<Instant> ifLastModified,
    Optional<String> ifNoneMatch,
    Optional<Instant> ifModifiedSince,
    Optional<Instant> ifUnmodifiedSince,
    Optional<String> deletionDenial) {

  /** No conditions. */
  public static final WriteCondition NONE =
      new WriteCondition(
          Optional.empty(),
          false,
          OptionalLong.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  /** The conditions that a request can state. */
  public WriteCondition(
      Optional<String> ifMatch,
      boolean ifNoneMatchAny,
      OptionalLong ifSize,
      Optional<Instant> ifLastModified,
      Optional<String> ifNoneMatch,
      Optional<Instant> ifModifiedSince,
      Optional<Instant> ifUnmodifiedSince) {
    this(
        ifMatch,
        ifNoneMatchAny,
        ifSize,
        ifLastModified,
        ifNoneMatch,
        ifModifiedSince,
        ifUnmodifiedSince,
        Optional.empty());
  }

  public WriteCondition withDeletionDenial(Optional<String> denial) {
    return new WriteCondition(
        ifMatch,
        ifNoneMatchAny,
        ifSize,
        ifLastModified,
        ifNoneMatch,
        ifModifiedSince,
        ifUnmodifiedSince,
        denial);
  }
}
