package coffer.node.client.listing;

import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.lock.ObjectLock;
import coffer.store.lock.Retention;
import coffer.store.object.TagSet;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What can change about a version without a new one being made. */
public record State(TagSet tags, ObjectLock lock) {
  public static final State NONE = new State(TagSet.NONE, ObjectLock.NONE);

  /**
   * Reads the lock from headers. A legal hold that is off counts as none.
   *
   * @throws StoreException if the lock is malformed
   */
  public static State of(TagSet tags, Map<String, String> headers) {
    var mode = headers.getOrDefault(ObjectLock.MODE, "");
    var until = headers.getOrDefault(ObjectLock.RETAIN_UNTIL, "");
    boolean held = ObjectLock.ON.equalsIgnoreCase(headers.get(ObjectLock.LEGAL_HOLD));
    return new State(
        tags,
        new ObjectLock(
            mode.isEmpty() ? Optional.empty() : Optional.of(retention(mode, until)),
            held ? Optional.of(true) : Optional.empty()));
  }

  private static Retention retention(String mode, String until) {
    try {
      return new Retention(
          Retention.Mode.valueOf(mode.toUpperCase(Locale.ROOT)),
          OffsetDateTime.parse(until).toInstant());
    } catch (IllegalArgumentException | DateTimeException malformed) {
      throw new StoreException(Failure.INVALID_ARGUMENT, "its retention is unreadable");
    }
  }

  /** Whether one retention is at least as long and as strict as the other. */
  public static boolean covers(Retention one, Retention other) {
    return !one.until().isBefore(other.until())
        && (one.mode() == other.mode() || one.mode() == Retention.Mode.COMPLIANCE);
  }
}
