package coffer.node.index.record;

import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.object.ObjectInfo;
import coffer.store.object.WriteCondition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;

/**
 * The evaluation of conditional writes, as on the API pages of PutObject, DeleteObject,
 * CompleteMultipartUpload and RenameObject.
 */
public final class Conditions {
  private static final String ANY = "*";

  private Conditions() {}

  /** For a put, an append or a completed upload: If-Match without an object is NoSuchKey. */
  public static void checkWrite(WriteCondition condition, Optional<ObjectInfo> present) {
    if (present.isEmpty() && condition.ifMatch().isPresent()) {
      throw new StoreException(Failure.NO_SUCH_KEY);
    }
    check(condition, present);
  }

  /**
   * For a delete: If-Match without an object is NoSuchKey; conditions on size and time are ignored
   * then.
   */
  public static void checkDelete(WriteCondition condition, Optional<ObjectInfo> present) {
    checkWrite(condition, present);
  }

  /** For a rename's source, which exists. */
  public static void checkSource(WriteCondition condition, ObjectInfo source) {
    check(condition, Optional.of(source));
  }

  /** For a rename's destination: every failed condition is PreconditionFailed. */
  public static void checkDestination(WriteCondition condition, Optional<ObjectInfo> present) {
    if (present.isEmpty() && condition.ifMatch().isPresent()) {
      throw failed("If-Match");
    }
    check(condition, present);
  }

  private static void check(WriteCondition condition, Optional<ObjectInfo> present) {
    if (present.isEmpty()) {
      return;
    }
    var object = present.get();
    if (condition.ifMatch().filter(etag -> !matches(etag, object)).isPresent()) {
      throw failed("If-Match");
    }
    if (condition.ifNoneMatchAny()
        || condition.ifNoneMatch().filter(etag -> matches(etag, object)).isPresent()) {
      throw failed("If-None-Match");
    }
    if (condition.ifSize().isPresent() && condition.ifSize().getAsLong() != object.size()) {
      throw failed("x-amz-if-match-size");
    }
    var modified = seconds(object.lastModified());
    if (condition.ifLastModified().filter(at -> !seconds(at).equals(modified)).isPresent()) {
      throw failed("x-amz-if-match-last-modified-time");
    }
    if (condition.ifModifiedSince().filter(at -> !modified.isAfter(seconds(at))).isPresent()) {
      throw failed("If-Modified-Since");
    }
    if (condition.ifUnmodifiedSince().filter(at -> modified.isAfter(seconds(at))).isPresent()) {
      throw failed("If-Unmodified-Since");
    }
  }

  private static boolean matches(String etag, ObjectInfo object) {
    return etag.equals(ANY) || etag.equals(object.etag());
  }

  private static Instant seconds(Instant instant) {
    return instant.truncatedTo(ChronoUnit.SECONDS);
  }

  private static StoreException failed(String condition) {
    return new StoreException(
        Failure.CONDITION_FAILED,
        Failure.CONDITION_FAILED.message(),
        Map.of("Condition", condition));
  }
}
